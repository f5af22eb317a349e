// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/streams/webhook_sink.hpp"

#include <filesystem>

#include "apps/export/model/values.hpp"
#include "apps/export/streams/manifest.hpp"
#include "apps/export/streams/row_text.hpp"
#include "apps/export/streams/webhook_endpoint.hpp"
#include "base/encoding/url_parts.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "crypto/suite.hpp"

namespace hanse::exporter {
namespace {

// These sections of the manifest exist only while a batch is being delivered.
// By position, the undelivered changes. Each has two lines: its JSON up to the row, and the row.
constexpr const char* kOutbox = "outbox";
// The batch's state changes. Each value has one additional leading character, so that a deletion is not empty.
constexpr const char* kPendingState = "pending_state";
// Under "opening", the JSON with which each of the batch's messages starts.
constexpr const char* kPendingBatch = "pending_batch";
// Under "text", why the receiver has not accepted the outbox's first message.
constexpr const char* kFailure = "failure";

constexpr std::string_view kMessageClosing = "]}}";

std::string message_opening() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  std::string text = R"({"type":"hanse.changes.v1","timestamp":")";
  append_timestamp(text, now / std::chrono::milliseconds(1));
  return text + R"(","data":{"changes":[)";
}

std::string outbox_entry(const Rows& rows, std::size_t row) {
  std::string_view operation = "insert";
  if (rows.table().kind == TableKind::mirror) operation = rows.is_deletion(row) ? "delete" : "upsert";
  return fmt::format(R"({{"table":"{}","operation":"{}","key":{},"row":{}{})", rows.table().name, operation,
                     encode_json_key(rows, row), '\n', encode_json_row(rows, row));
}

// The limit applies at delivery, so that an operator can lower it after the receiver has rejected a message.
std::string render_change(const std::string& entry, std::size_t size_max) {
  const std::size_t split = entry.find('\n');
  return entry.substr(0, split) + shrink_json_row(entry.substr(split + 1), size_max - split - 1) + '}';
}

class WebhookSink final : public Sink {
 public:
  WebhookSink(Manifest manifest, SinkAccess access, PostWebhook post, std::size_t request_bytes_max)
      : manifest_(std::move(manifest)),
        access_(access),
        post_(std::move(post)),
        request_bytes_max_(request_bytes_max) {}

  Result<Checkpoint> load() override {
    if (access_ == SinkAccess::write) TRY(finish_pending_batch());
    return manifest_.checkpoint();
  }

  Result<void> create_tables(std::span<const TablePtr> tables) override { return manifest_.define_tables(tables); }

  Result<void> commit(const Batch& batch, std::uint64_t revision) override {
    const std::uint64_t stored = TRY(manifest_.revision());
    TRY(check_sink_revision(stored, revision));
    if (batch.row_count() == 0) return manifest_.commit(batch.state_changes, revision);
    TRY(enqueue(batch));
    return finish_pending_batch();
  }

  Result<void> scan(const TablePtr&, std::int64_t, std::int64_t, const RowVisitor&) override {
    return fail(Code::not_supported, "rows that were sent to a webhook cannot be read back");
  }

 private:
  Result<void> enqueue(const Batch& batch) {
    Manifest::Changes changes;
    changes[kPendingBatch]["opening"] = message_opening();
    for (const auto& [key, value] : batch.state_changes) changes[kPendingState][key] = '=' + value;
    State& outbox = changes[kOutbox];
    for (const Rows& rows : batch.tables)
      for (std::size_t row = 0; row < rows.size(); ++row)
        outbox.emplace(fmt::format("{:012}", outbox.size()), outbox_entry(rows, row));
    return manifest_.write(changes);
  }

  Result<void> finish_pending_batch() {
    State pending = TRY(manifest_.read(kPendingBatch));
    if (pending.empty()) return {};
    const std::uint64_t revision = TRY(manifest_.revision());
    State outbox = TRY(manifest_.read(kOutbox));
    Manifest::Changes deletions;
    deletions[kFailure]["text"] = "";
    while (!outbox.empty()) {
      deletions[kOutbox] = TRY(post_next_message(pending["opening"], revision, outbox));
      if (!outbox.empty()) TRY(manifest_.write(deletions));
    }
    State state_changes = TRY(manifest_.read(kPendingState));
    for (auto& [key, value] : state_changes) {
      value.erase(0, 1);
      deletions[kPendingState][key] = "";
    }
    deletions[kPendingBatch]["opening"] = "";
    return manifest_.commit(state_changes, revision, std::move(deletions));
  }

  // Posts as many leading entries as fit, and removes them from `outbox`. Returns their keys with empty values.
  Result<State> post_next_message(const std::string& opening, std::uint64_t revision, State& outbox) {
    const std::size_t size_max = request_bytes_max_ - kMessageClosing.size();
    std::string body = opening;
    State sent;
    for (const auto& [position, entry] : outbox) {
      const std::string change = render_change(entry, size_max - opening.size());
      if (!sent.empty()) {
        if (body.size() + 1 + change.size() > size_max) break;
        body += ',';
      }
      body += change;
      sent.emplace(position, "");
    }
    body += kMessageClosing;
    // A mirror can repeat a change, so the body alone does not identify the message.
    const Hash digest = sha256(as_bytes(fmt::format("{}.{}.{}", revision, sent.begin()->first, body)));
    if (const auto posted = post_("msg_" + to_hex(BytesView(digest).first(16)), body); !posted) {
      TRY(manifest_.write({{kFailure, {{"text", posted.error().text}}}}));
      return pass(posted);
    }
    apply_state_changes(outbox, sent);
    return sent;
  }

  Manifest manifest_;
  SinkAccess access_;
  PostWebhook post_;
  std::size_t request_bytes_max_;
};

// Returns the scheme, host and port, or nothing if the URL is not HTTP or contains a login.
std::optional<std::string_view> webhook_origin(std::string_view url) {
  const UrlParts parts(url);
  if (!parts.is_http_or_https() || parts.authority.empty() || parts.authority.contains('@') || url.contains(' '))
    return std::nullopt;
  return parts.origin;
}

}  // namespace

Result<WebhookOptions> read_webhook_options(ConfigFile& config, const std::string& directory) {
  const auto path_or = [&](std::string_view key, std::string_view fallback) {
    std::string path = config.text_or("sink", key, "");
    if (path.empty()) path = fallback;
    return path.empty() ? path : (std::filesystem::path(directory) / path).string();
  };
  WebhookOptions options{.url = config.text_or("sink", "url", ""),
                         .state_directory = path_or("state_directory", "webhook-state"),
                         .secret_file = path_or("secret_file", ""),
                         .secret_env = config.text_or("sink", "secret_env", ""),
                         .headers_file = path_or("headers_file", ""),
                         .ca_file = path_or("tls_ca", "")};
  if (!webhook_origin(options.url))
    return std::unexpected(
        config.error_at("sink", "url", "must be an https:// or http:// URL; put any credentials in headers_file"));
  if (options.secret_file.empty() == options.secret_env.empty())
    return std::unexpected(config.error_at("sink", "secret_file", "or secret_env must be set, but not both"));
  options.max_request_bytes =
      TRY(config.number_or("sink", "max_request_bytes", options.max_request_bytes, 64'000, 80u << 20));
  options.timeout = std::chrono::seconds(TRY(config.number_or("sink", "timeout_s", options.timeout.count(), 1, 900)));
  return options;
}

std::string describe(const WebhookOptions& options) {
  return "webhook at " + printable(webhook_origin(options.url).value_or("an invalid URL"));
}

Result<std::unique_ptr<Sink>> open_webhook_outbox(const WebhookOptions& options, SinkAccess access, PostWebhook post) {
  auto manifest = TRY(Manifest::open(options.state_directory, "webhook", access));
  return std::make_unique<WebhookSink>(std::move(manifest), access, std::move(post), options.max_request_bytes);
}

Result<std::unique_ptr<Sink>> open_webhook_sink(const WebhookOptions& options, SinkAccess access) {
  PostWebhook post;
  if (access == SinkAccess::write) post = TRY(open_webhook_endpoint(options));
  return open_webhook_outbox(options, access, std::move(post));
}

Result<std::string> read_webhook_failure(const WebhookOptions& options) {
  auto manifest = TRY(Manifest::open(options.state_directory, "webhook", SinkAccess::read));
  State failure = TRY(manifest.read(kFailure));
  return failure["text"];
}

}  // namespace hanse::exporter
