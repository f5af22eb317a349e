// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/channel/store.hpp"

#include "codec/tars.hpp"
#include "fabric/wire/envelopes.hpp"
#include "storage/kv/packed_rows.hpp"

namespace hanse::channel {
namespace {

// As in fabric/consenter/ordered_blocks.cpp.
constexpr std::uint8_t kEnvelopesTag = 0x85, kOrderedTag = 0x86;

struct OrdererRecord {
  group::Record record;
  fabric::BlockSeal seal;
  static void fields(auto& self, auto&& field) { field(1, self.record), field(2, self.seal); }
};

}  // namespace

Result<void> Store::write(const kv::WriteBatch& batch, bool sync) {
  if (routes_.refuses()) return fail(Code::io, "no space left on the disk");
  CHECK(rows_->write(batch, false).has_value());
  bool is_told = false;
  batch.for_each([&](BytesView key, const std::optional<BytesView>& value) { is_told |= value && tell(key, *value); });
  unsynced_.push_back({batch, is_told});
  CHECK(!sync || (unsynced_.size() == 1 && !is_told));
  if (sync) make_durable(1);
  return {};
}

bool Store::tell(BytesView key, BytesView value) const {
  if (key[0] == kOrderedTag) {
    const auto block = tars::decode<fabric::OrderedBlock>(value).value();
    routes_.block_written(block, bodies_of(block.proposal));
    return true;
  }
  if (static_cast<ledger::Tag>(key[0]) != ledger::Tag::log_record) return false;
  auto kept = tars::decode<OrdererRecord>(value.subspan(8)).value();
  sim::LogEntry entry{static_cast<std::uint64_t>(ledger::number_in(key)), std::move(kept.record), {}};
  if (const Proposal* proposal = ordering::proposal_in(entry.record)) entry.bodies = bodies_of(*proposal);
  routes_.record_written(std::move(entry), kept.seal);
  return true;
}

// Of an envelope the checkers need only the hash.
std::vector<sim::ModelTransaction> Store::bodies_of(const Proposal& proposal) const {
  Bytes key{kEnvelopesTag};
  append_be(key, proposal.head.number);
  append(key, proposal.head.payload_hash);
  std::vector<sim::ModelTransaction> bodies;
  const std::optional<Bytes> row = rows_->get(key).value();
  if (!row) return bodies;
  const auto envelopes = tars::decode<std::vector<std::string>>(kv::unpacked(*row).value()).value();
  for (const std::string& envelope : envelopes) bodies.push_back({.hash = fabric::sha256_of({envelope})});
  return bodies;
}

void Store::make_durable(std::size_t batch_count) {
  for (; batch_count > 0; --batch_count, unsynced_.pop_front())
    CHECK(durable_->write(unsynced_.front().batch, false).has_value());
}

void Store::crash(std::size_t told_kept, Prng& prng) {
  for (; told_kept > 0; make_durable(1)) told_kept -= unsynced_.front().is_told;
  while (!unsynced_.empty() && !unsynced_.front().is_told && prng.chance(1, 2)) make_durable(1);
  if (unsynced_.empty()) return;
  kv::WriteBatch undo;
  for (const Unsynced& lost : std::exchange(unsynced_, {}))
    lost.batch.for_each([&](BytesView key, const std::optional<BytesView>&) {
      if (const auto before = durable_->get(key).value()) undo.put(key, *before);
      else undo.erase(key);
    });
  CHECK(rows_->write(undo, false).has_value());
}

}  // namespace hanse::channel
