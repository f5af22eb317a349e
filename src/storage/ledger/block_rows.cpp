// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/ledger/block_rows.hpp"

namespace hanse::ledger {
namespace {

Result<std::vector<Bytes>> keys_of_block(const LedgerView& view, Tag tag, BlockNumber number) {
  const auto proposal = TRY(view.proposal(number));
  const Hash& payload_hash = proposal.head.payload_hash;
  if (tag == Tag::payload) return std::vector<Bytes>{key_of(tag, number, payload_hash)};
  std::size_t count = proposal.payload.size() / Hash::kSize;
  if (tag == Tag::receipt) count = TRY(view.run_identities(number)).size();
  std::vector<Bytes> keys;
  for (std::uint32_t first = 0; first < count; first += kTogether)
    keys.push_back(tag == Tag::body ? body_key(number, payload_hash, first) : receipt_key(number, first));
  return keys;
}

}  // namespace

// A scan also reads the start of every later SST file. If it fails, the remaining entries are read by their keys.
Result<void> each_block_row(const LedgerView& view, Tag tag, BlockNumber number, const RowVisitor& visit) {
  Result<void> visited;
  std::size_t count = 0;
  auto scanned =
      view.snapshot().scan(key_of(tag, number), key_of(tag, number + 1), [&](BytesView key, BytesView value) {
        visited = visit(key, value);
        ++count;
        return visited.has_value();
      });
  if (scanned) return visited;
  if (scanned.error().code != Code::corrupt) return scanned;
  for (const auto keys = TRY(keys_of_block(view, tag, number)); count < keys.size(); ++count) {
    const auto value = TRY(view.snapshot().get(keys[count]));
    if (!value) return scanned;
    TRY(visit(keys[count], *value));
  }
  return {};
}

Result<void> each_proposal_row(const kv::Snapshot& stored, const ProposalHead& head, const RowVisitor& visit) {
  const Bytes payload_key = key_of(Tag::payload, head.number, head.payload_hash);
  const auto payload = TRY(stored.get(payload_key));
  if (!payload) return fail(Code::corrupt, "ledger: the payload of block {} is missing", head.number);
  TRY(visit(payload_key, *payload));
  for (std::uint32_t first = 0; first < payload->size() / Hash::kSize; first += kTogether) {
    const Bytes key = body_key(head.number, head.payload_hash, first);
    if (const auto value = TRY(stored.get(key))) TRY(visit(key, *value));
  }
  return {};
}

}  // namespace hanse::ledger
