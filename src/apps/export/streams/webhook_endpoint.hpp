// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Signs and posts one message, following the Standard Webhooks specification.
#pragma once

#include "apps/export/streams/webhook_sink.hpp"

namespace hanse::exporter {

// Decodes one secret per line, each whsec_ and 24 to 64 bytes in base64. Errors: bad_config.
Result<std::vector<std::string>> parse_webhook_secrets(std::string_view text);
// Returns the value of the webhook-signature header, with one signature per secret.
std::string sign_webhook(std::span<const std::string> secrets, std::string_view id, std::int64_t time_s,
                         std::string_view body);

// Succeeds once the receiver has accepted the message.
using PostWebhook = std::function<Result<void>(const std::string& id, const std::string& body)>;

// Reads the secrets and headers, and returns a function that posts to the URL.
Result<PostWebhook> open_webhook_endpoint(const WebhookOptions& options);
// Opens a sink that delivers through `post` instead of the URL.
Result<std::unique_ptr<Sink>> open_webhook_outbox(const WebhookOptions& options, SinkAccess access, PostWebhook post);

}  // namespace hanse::exporter
