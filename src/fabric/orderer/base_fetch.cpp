// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/orderer/base_fetch.hpp"

#include "fabric/transport/deliver.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

constexpr TimeMs kRetryMs = 1'000, kSpeedCheckMs = 20'000;
constexpr std::uint64_t kBlocksPerCheckMin = 5;

}  // namespace

BaseFetch::BaseFetch(BlockImport import, ReportedBase target, ConfigPtr config, Dialer& dialer, const Signer& signer,
                     SignatureCache& cache)
    : import_(std::move(import)),
      target_(std::move(target)),
      config_(std::move(config)),
      dialer_(dialer),
      signer_(signer),
      cache_(cache) {}

void BaseFetch::hang_up() {
  if (!stream_) return;
  stream_->on_end = {};
  std::exchange(stream_, nullptr)->cancel();
}

// Block 0 is not signed, so a source can supply a whole false chain. That shows only when a later hash differs. Unless
// the current source supplied all blocks, the false ones may be another's, so this source gets a second request.
void BaseFetch::drop_source(const Error& error) {
  hang_up();
  problem_ = address_.empty() ? error.text : fmt::format("{}: {}", address_, error.text);
  if (error.code == Code::io) status_ = std::unexpected(error);
  if (error.code == Code::wrong_genesis) status_ = import_.discard();
  if (error.code != Code::wrong_genesis || has_supplied_all_) ++source_;
}

Result<bool> BaseFetch::tick(TimeMs steady_ms, TimeMs wall_ms) {
  if (!status_) return pass(status_);
  if (import_.height() > target_.base.number) {
    hang_up();
    if (import_.last_hash() == target_.base.hash && import_.check_base()) {
      TRY(import_.finish(wall_ms));
      return true;
    }
    drop_source({Code::wrong_genesis, "the blocks do not chain to the hand-over block that the consenters report"});
    return false;
  }
  if (stream_ && steady_ms - *checked_ms_ > kSpeedCheckMs) {
    if (import_.height() < checked_height_ + kBlocksPerCheckMin) drop_source({Code::unreachable, "it is too slow"});
    checked_ms_ = steady_ms;
    checked_height_ = import_.height();
  }
  if (!stream_ && (!checked_ms_ || steady_ms - *checked_ms_ > kRetryMs)) request(steady_ms);
  return false;
}

void BaseFetch::request(TimeMs steady_ms) {
  checked_ms_ = steady_ms;
  checked_height_ = import_.height();
  has_supplied_all_ = import_.height() == 0;
  address_ = target_.addresses[source_ % target_.addresses.size()];
  const auto client = dialer_.client(address_, config_->tls_authorities(config_->orderers));
  if (!client) {
    drop_source({Code::unreachable, client.error().text});
    return;
  }
  client_ = *client;
  stream_ = client_->open(kOrdererDeliver);
  stream_->on_end = [this](const GrpcStatus& status) {
    stream_.reset();
    if (import_.height() <= target_.base.number) drop_source({Code::unreachable, status.message});
  };
  stream_->on_message = [this](const std::string& message) {
    if (const auto handled = on_response(message); !handled) drop_source(handled.error());
  };
  const SeekInfo seek = seek_blocks(import_.height(), target_.base.number);
  stream_->send(encode(seek_envelope(signer_, config_->id, dialer_.certificate_hash(), seek)));
}

Result<void> BaseFetch::on_response(const std::string& message) {
  if (import_.height() > target_.base.number) return {};
  const auto response = TRY(decode<DeliverResponse>(message));
  if (!response.block) return fail(Code::refused, "received status {}", name_of(response.status.value_or(Status())));
  const auto block = TRY(decode<Block>(*response.block));
  return import_.add(block, cache_);
}

std::string BaseFetch::describe() const {
  return fmt::format("fetched {} of the {} blocks that precede the hand-over{}{}", import_.height(),
                     target_.base.number + 1, problem_.empty() ? "" : "; last error: ", problem_);
}

}  // namespace hanse::fabric
