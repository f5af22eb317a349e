// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/ethereum/imported_block.hpp"

#include <limits>

#include "codec/rlp.hpp"
#include "codec/tars.hpp"

namespace hanse {
namespace {

constexpr std::uint64_t kImportedNumberMax = std::uint64_t{1} << 60;
constexpr std::uint64_t kImportedSecondsMax = std::numeric_limits<TimeMs>::max() / 2'000;

void read_old_header(rlp::Reader& in, ImportedBlockInfo& info) {
  in.enter_list();
  info.parent_hash = in.read_fixed<Hash::kSize>();
  info.uncles_hash = in.read_fixed<Hash::kSize>();
  info.beneficiary = in.read_fixed<Address::kSize>();
  for (Hash* root : {&info.state_root, &info.transactions_root, &info.receipts_root})
    *root = in.read_fixed<Hash::kSize>();
  info.bloom = in.read_fixed<Bloom::kSize>();
  info.difficulty = in.read_u256();
  for (std::uint64_t* value : {&info.number, &info.gas_limit, &info.gas_used, &info.timestamp}) *value = in.read_u64();
  info.extra_data = to_bytes(in.read_bytes());
  info.mix_hash = in.read_fixed<Hash::kSize>();
  info.nonce = in.read_fixed<8>();
  if (in.more()) info.base_fee = in.read_u256();
  if (in.more()) info.withdrawals_root = in.read_fixed<Hash::kSize>();
  if (in.more()) info.blob_gas_used = in.read_u64();
  if (in.more()) info.excess_blob_gas = in.read_u64();
  if (in.more()) info.parent_beacon_root = in.read_fixed<Hash::kSize>();
  if (in.more()) info.requests_hash = in.read_fixed<Hash::kSize>();
  in.leave_list();
}

void read_uncles(rlp::Reader& in, ImportedBlockInfo& info) {
  in.enter_list();
  while (in.more()) {
    const std::uint8_t* begin = in.position();
    ImportedBlockInfo uncle;
    read_old_header(in, uncle);
    info.uncle_hashes.push_back(keccak256(info.uncles.emplace_back(begin, in.position())));
  }
  in.leave_list();
}

std::vector<Withdrawal> read_withdrawals(rlp::Reader& in) {
  std::vector<Withdrawal> withdrawals;
  in.enter_list();
  while (in.more()) {
    in.enter_list();
    withdrawals.push_back({in.read_u64(), in.read_u64(), in.read_fixed<Address::kSize>(), in.read_u64()});
    in.leave_list();
  }
  in.leave_list();
  return withdrawals;
}

// Ordered blocks and the genesis have sealers, so they cost no decoding.
Bytes imported_rlp_of(const BlockHeader& header) {
  if (!header.sealer_list.empty() || is_genesis(header)) return {};
  auto extra = tars::decode<HeaderExtra>(header.extra_data);
  return extra ? std::move(extra->imported) : Bytes();
}

// Returns the header without its parent hash, list roots and extra data.
BlockHeader native_fields_of(const ImportedBlockInfo& info) {
  return {.number = static_cast<BlockNumber>(info.number),
          .state_root = info.state_root,
          .gas_used = info.gas_used,
          .timestamp_ms = static_cast<TimeMs>(info.timestamp) * 1'000};
}

void complete_receipts(BlockNumber number, std::vector<Receipt>& receipts) {
  std::uint64_t gas_used = 0;
  std::uint32_t index = 0, log_count = 0;
  for (Receipt& receipt : receipts) {
    gas_used += receipt.gas_used;
    receipt.version = 1;
    receipt.cumulative_gas_used = gas_used;
    receipt.output.clear();
    receipt.message.clear();
    receipt.block_number = number;
    receipt.transaction_index = index++;
    receipt.first_log_index = log_count;
    log_count += static_cast<std::uint32_t>(receipt.logs.size());
  }
}

}  // namespace

Result<ImportedBlockInfo> decode_imported_block(BytesView rlp) {
  ImportedBlockInfo info;
  rlp::Reader in(rlp);
  in.enter_list();
  const std::uint8_t* begin = in.position();
  read_old_header(in, info);
  info.header_rlp.assign(begin, in.position());
  read_uncles(in, info);
  if (in.more()) info.withdrawals = read_withdrawals(in);
  in.leave_list();
  in.finish();
  if (in.failed()) return fail(Code::malformed, "cannot decode an imported block: {}", in.error().text);
  if (info.number > kImportedNumberMax || info.timestamp > kImportedSecondsMax)
    return fail(Code::malformed, "the number or timestamp of imported block {} is too large", info.number);
  return info;
}

bool is_imported(const BlockHeader& header) { return !imported_rlp_of(header).empty(); }

std::optional<ImportedBlockInfo> imported_block_of(const BlockHeader& header) {
  const Bytes rlp = imported_rlp_of(header);
  if (rlp.empty()) return std::nullopt;
  auto info = decode_imported_block(rlp);
  return info ? std::optional(std::move(*info)) : std::nullopt;
}

Hash senders_hash(std::span<const Transaction> transactions) {
  Bytes senders;
  for (const Transaction& tx : transactions) append(senders, tx.sender);
  return keccak256(senders);
}

Result<BlockHeader> make_imported_header(ImportedBlock& block, const Hash& parent_hash, const Hash& skip_hash) {
  const auto info = TRY(decode_imported_block(block.rlp));
  if (block.receipts.size() != block.transactions.size() || (info.number == 0 && !block.receipts.empty()))
    return fail(Code::malformed, "block {} cannot have {} transactions and {} receipts", info.number,
                block.transactions.size(), block.receipts.size());
  BlockHeader header = native_fields_of(info);
  complete_receipts(header.number, block.receipts);
  std::vector<Hash> hashes;
  hashes.reserve(block.transactions.size());
  for (const Transaction& tx : block.transactions) hashes.push_back(tx.hash);
  header.transactions_root = merkle_root(Suite::standard, hashes);
  receipt_hashes(Suite::standard, block.receipts, hashes);
  header.receipts_root = merkle_root(Suite::standard, std::move(hashes));
  HeaderExtra extra{.state_root_scheme = kTrieScheme,
                    .proposal = senders_hash(block.transactions),
                    .transactions_trie = info.transactions_root,
                    .receipts_trie = info.receipts_root,
                    .ethereum_hash = block.ethereum_hash,
                    .ethereum_parent = info.parent_hash,
                    .gas_limit = info.gas_limit,
                    .imported = block.rlp};
  if (header.number > 0) header.parent_hash = parent_hash;
  if (header.number > 0 && header.number % 2 == 0) extra.skip_hash = skip_hash;
  header.extra_data = tars::encode(extra);
  return header;
}

Result<HeaderExtra> check_imported_header(const BlockHeader& header, BlockNumber number) {
  auto extra = tars::decode_canonical<HeaderExtra>(header.extra_data);
  const auto info = extra ? decode_imported_block(extra->imported) : pass(extra);
  BlockHeader expected = info ? native_fields_of(*info) : BlockHeader();
  if (number > 0) expected.parent_hash = header.parent_hash;
  expected.transactions_root = header.transactions_root;
  expected.receipts_root = header.receipts_root;
  expected.extra_data = header.extra_data;
  if (!info || header.number != number || header != expected)
    return fail(Code::malformed, "the header of imported block {} is malformed", number);
  return extra;
}

Proposal imported_proposal(const BlockHeader& header, std::span<const Transaction> transactions) {
  Proposal proposal{{.number = header.number, .time_ms = header.timestamp_ms}, {}};
  for (const Transaction& tx : transactions) append(proposal.payload, tx.hash);
  proposal.head.payload_hash = payload_hash_of(Suite::standard, proposal.payload);
  return proposal;
}

}  // namespace hanse
