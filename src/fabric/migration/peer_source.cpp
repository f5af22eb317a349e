// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The ledger of a running peer, read through its Deliver service.
#include "base/text_encoding.hpp"
#include "fabric/migration/ledger_source.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

constexpr auto kFetchTimeout = std::chrono::seconds(120);

Result<SourceBlock> block_in(const DeliverResponse& response) {
  const auto& both = response.with_private_data;
  SourceBlock out{TRY(unmarshal<Block>(both ? both->block : *response.block, "Block"))};
  if (!both) return out;
  for (const auto& [tx, set] : both->private_data)
    for (const PrivateNamespaceSet& chaincode : set.namespaces)
      for (const CollectionSet& collection : chaincode.collections)
        TRY(add_private_writes({out.block.header.number, tx}, {chaincode.name, collection.collection}, collection.set,
                               out.private_writes));
  return out;
}

class PeerSource final : public LedgerSource {
 public:
  PeerSource(std::unique_ptr<BlockingDeliver> peer, const BlockingDeliver::Target& target, SourceContent content)
      : peer_(std::move(peer)),
        address_(target.address),
        channel_id_(target.channel_id),
        path_(content == SourceContent::blocks ? kPeerDeliver : kDeliverWithPrivateData) {}

  // Deliver does not tell the first block of a peer that has joined by snapshot, so this searches for it.
  Result<void> find_range() {
    TRY(fetch(kPeerDeliver, seek_newest_header()));
    std::uint64_t known = fetched_.front().block.header.number;
    height_ = known + 1;
    for (std::uint64_t probe = 0; first_block_ < known; probe = first_block_ + (known - first_block_) / 2) {
      const auto found = fetch(kPeerDeliver, seek_blocks(probe, probe));
      if (found) known = probe;
      else if (found.error().code == Code::not_found) first_block_ = probe + 1;
      else return found;
    }
    fetched_.clear();
    return {};
  }

  std::uint64_t first_block() const override { return first_block_; }
  std::uint64_t height() const override { return height_; }

  Result<SourceBlock> read(std::uint64_t number) override {
    if (fetched_.empty() || fetched_.front().block.header.number != number)
      TRY(fetch(path_, seek_blocks(number, height_ - 1)));
    SourceBlock next = std::move(fetched_.front());
    fetched_.pop_front();
    if (next.block.header.number != number || !next.block.data)
      return fail(Code::bad_encoding, "peer {} did not send block {}", address_, number);
    return next;
  }

 private:
  // Replaces `fetched_` with at least one block.
  Result<void> fetch(const char* path, const SeekInfo& seek) {
    fetched_.clear();
    const BlockingDeliver::Batch batch = peer_->fetch(path, seek, kFetchTimeout);
    if (batch.responses.empty())
      return fail(Code::unreachable, "cannot read blocks from peer {}, which must belong to this organisation: {}",
                  address_, printable(batch.status.message));
    Status status = Status::unknown;
    for (const std::string& message : batch.responses) {
      const auto response = TRY(unmarshal<DeliverResponse>(message, "DeliverResponse"));
      if (response.block || response.with_private_data) fetched_.push_back(TRY(block_in(response)));
      else status = response.status.value_or(Status::unknown);
    }
    if (!fetched_.empty()) return {};
    if (status == Status::not_found)
      return fail(Code::not_found, "peer {} has not joined channel {}, or has no blocks for it", address_, channel_id_);
    return fail(Code::refused,
                "peer {} responded with {}; check this host's clock, and that this peer's identity satisfies the "
                "channel's Readers policy",
                address_, name_of(status));
  }

  const std::unique_ptr<BlockingDeliver> peer_;
  const std::string address_, channel_id_;
  const char* const path_;
  std::uint64_t first_block_ = 0, height_ = 0;
  std::deque<SourceBlock> fetched_;
};

}  // namespace

Result<LedgerSourcePtr> open_peer_source(const BlockingDeliver::Target& peer, Signer signer, SourceContent content) {
  auto client = TRY(BlockingDeliver::open(peer, std::move(signer)));
  auto source = std::make_unique<PeerSource>(std::move(client), peer, content);
  TRY(source->find_range());
  return source;
}

}  // namespace hanse::fabric
