// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Posts rows to an HTTP endpoint at least once, signed as the Standard Webhooks specification describes.
//
// A commit stores the batch in a local outbox, delivers it, and only then advances the state. A writer's load() first
// finishes an interrupted delivery. A repeated request therefore has the same id and body, however the restarted
// exporter would have cut its batches.
#pragma once

#include <chrono>

#include "apps/export/model/sink.hpp"
#include "base/config_file.hpp"

namespace hanse::exporter {

// Only a writer reads the files and the environment variable, when the sink opens.
struct WebhookOptions {
  std::string url;
  std::string state_directory;
  std::string secret_file;
  std::string secret_env;  // the name of an environment variable, used if there is no secret_file
  std::string headers_file;
  std::string ca_file;
  std::size_t max_request_bytes = 1'000'000;
  std::chrono::seconds timeout{30};
};

// Reads [sink], except for `type`. Relative paths start at `directory`.
Result<WebhookOptions> read_webhook_options(ConfigFile& config, const std::string& directory);
// Names only the scheme and the host, because the rest of a URL often contains a token.
std::string describe(const WebhookOptions& options);
// A writer locks the state directory until the sink is destroyed. A second writer fails with in_use.
Result<std::unique_ptr<Sink>> open_webhook_sink(const WebhookOptions& options, SinkAccess access);
// Returns why the last attempt to deliver the pending message failed, or an empty string. It takes no lock.
Result<std::string> read_webhook_failure(const WebhookOptions& options);

}  // namespace hanse::exporter
