// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/channel/channel_source.hpp"

#include <filesystem>
#include <thread>

#include "apps/export/channel/channel_transaction.hpp"
#include "apps/export/channel/deliver_client.hpp"
#include "fabric/transport/deliver.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::exporter {
namespace {

constexpr std::chrono::seconds kDeliverTimeout{60};
constexpr BlockNumber kPageBlocksMax = 1000;

Result<SourceBlock> identify_block(ChannelBlock content) {
  const auto block = TRY(fabric::decode<fabric::Block>(as_text(content.encoded)));
  const auto& slots = block.metadata.slots;
  if (!block.data || hash_of(*block.data) != block.header.data_hash)
    return fail(Code::corrupt, "the peer sent block {} with the wrong data hash", block.header.number);
  const auto& envelopes = block.data->envelopes;
  const bool has_codes = slots.size() > fabric::kFilterSlot && slots[fabric::kFilterSlot].size() == envelopes.size();
  if (block.header.number > 0 && !has_codes)
    return fail(Code::corrupt, "the peer sent block {} without validation codes", block.header.number);
  SourceBlock identified{.number = static_cast<BlockNumber>(block.header.number),
                         .hash = Hash::of(as_bytes(hash_of(block.header))),
                         .parent_hash = Hash::of(as_bytes(block.header.previous_hash)),
                         .content = std::move(content)};
  if (!envelopes.empty()) identified.timestamp_ms = read_channel_transaction(envelopes.front()).time_ms.value_or(0);
  return identified;
}

class ChannelSource final : public Source {
 public:
  ChannelSource(ChannelSourceOptions options, std::unique_ptr<DeliverClient> client)
      : options_(std::move(options)), client_(std::move(client)) {}

  Result<LedgerInfo> info() override {
    TRY(refresh_head());
    auto delivery = TRY(client_->fetch(fabric::seek_blocks(0, 0), false, kDeliverTimeout));
    if (delivery.blocks.empty())
      return fail(Code::not_found, "peer {} does not have block 0; use a peer that did not join from a snapshot",
                  options_.peer);
    const SourceBlock genesis = TRY(identify_block(std::move(delivery.blocks.front())));
    return LedgerInfo{.kind = LedgerKind::channel,
                      .name = options_.channel,
                      .genesis = genesis.hash,
                      .head = head_,
                      .head_state = head_state_};
  }

  Result<BlockPage> read(const ReadOptions& options) override {
    if (options.first > head_ && options.wait.count() > 0) TRY(wait_for(options.first, options.wait));
    TRY(refresh_head());
    BlockPage page{.head = head_, .head_state = head_state_};
    const BlockNumber last = std::min({options.last, head_, options.first + kPageBlocksMax - 1});
    if (last < options.first) return page;
    auto delivery =
        TRY(client_->fetch(fabric::seek_blocks(options.first, last), options_.with_private_data, kDeliverTimeout));
    if (delivery.blocks.empty())
      return fail(Code::not_found, "peer {} does not have block {}; use another peer", options_.peer, options.first);
    for (ChannelBlock& content : delivery.blocks) {
      const BlockNumber expected = options.first + std::ssize(page.blocks);
      page.blocks.push_back(TRY(identify_block(std::move(content))));
      if (page.blocks.back().number != expected)
        return fail(Code::corrupt, "the peer sent block {} instead of {}", page.blocks.back().number, expected);
    }
    return page;
  }

 private:
  Result<void> refresh_head() {
    fabric::SeekInfo seek = fabric::seek_newest_header();
    seek.fails_if_not_ready = true;  // A Hanse peer then adds its report.
    const auto delivery = TRY(client_->fetch(seek, false, kDeliverTimeout));
    if (delivery.blocks.empty())
      return fail(Code::group_not_found, "peer {} has not joined channel {}", options_.peer, options_.channel);
    const auto newest = TRY(fabric::decode<fabric::Block>(as_text(delivery.blocks.front().encoded)));
    head_ = static_cast<BlockNumber>(newest.header.number);
    head_state_ = HeadState::unknown;
    if (!delivery.head) return {};
    head_ = std::max(head_, static_cast<BlockNumber>(delivery.head->height - 1));
    head_state_ = delivery.head->is_current() ? HeadState::current : HeadState::stale;
    return {};
  }

  // Returns when the block exists or the time is up.
  Result<void> wait_for(BlockNumber number, std::chrono::milliseconds timeout) {
    fabric::SeekInfo seek = fabric::seek_blocks(number, number);
    seek.headers_only = true;
    const auto delivery = client_->fetch(seek, false, timeout);
    if (!delivery && delivery.error().code != Code::timeout) return pass(delivery);
    // A peer that is further behind responds immediately.
    if (delivery && delivery->is_not_found) std::this_thread::sleep_for(timeout);
    return {};
  }

  const ChannelSourceOptions options_;
  const std::unique_ptr<DeliverClient> client_;
  BlockNumber head_ = 0;
  HeadState head_state_ = HeadState::unknown;
};

}  // namespace

Result<ChannelSourceOptions> read_channel_source_options(ConfigFile& file, const std::string& directory) {
  const auto text = [&](std::string_view key) { return file.text_or("source", key, ""); };
  const auto path = [&](std::string_view key) {
    return text(key).empty() ? std::string() : (std::filesystem::path(directory) / text(key)).string();
  };
  const auto invalid = [&](std::string_view key, std::string_view why) {
    return std::unexpected(file.error_at("source", key, why));
  };
  for (const char* key : {"peer", "msp_id", "msp_directory"})
    if (text(key).empty()) return invalid(key, "this key is required for a channel");
  ChannelSourceOptions options{.channel = text("channel"),
                               .peer = text("peer"),
                               .msp_id = text("msp_id"),
                               .msp_directory = path("msp_directory"),
                               .tls_ca = path("tls_ca"),
                               .tls_certificate = path("tls_certificate"),
                               .tls_key = path("tls_key"),
                               .tls_server_name = text("tls_server_name")};
  options.with_private_data = TRY(file.flag_or("tables", "private_state", false));
  if (!fabric::is_channel_id(options.channel)) return invalid("channel", "this is not a valid channel name");
  if (!net::parse_host_port(options.peer)) return invalid("peer", "expected HOST:PORT, such as localhost:7051");
  const bool uses_tls = TRY(file.flag_or("source", "tls", true));
  if (uses_tls == options.tls_ca.empty())
    return invalid("tls_ca", "either specify the peer's TLS CA certificate or set tls = false");
  if (options.tls_certificate.empty() != options.tls_key.empty())
    return invalid("tls_key", "set both tls_certificate and tls_key, or neither");
  return options;
}

std::string describe(const ChannelSourceOptions& options) {
  return fmt::format("channel {} at {}", options.channel, options.peer);
}

Result<std::unique_ptr<Source>> open_channel_source(const ChannelSourceOptions& options) {
  auto client = TRY(DeliverClient::open(options));
  return std::make_unique<ChannelSource>(options, std::move(client));
}

}  // namespace hanse::exporter
