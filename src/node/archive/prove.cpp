// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/archive/prove.hpp"

#include <ranges>

#include "base/hex.hpp"
#include "node/archive/files.hpp"
#include "storage/ledger/make_proof.hpp"

namespace hanse::node::archive {
namespace {

constexpr std::size_t kEpochBytesMax = 48u << 20;  // doubles as JSON, and proof files have a size limit
constexpr std::size_t kSignatureBytes = 100;       // overhead per signature

// Skips sender recovery, which dominates the cost of a full check.
bool has_transaction(Suite suite, const Block& block, const Hash& hash) {
  return std::ranges::any_of(block.transactions, [&](const EncodedTransaction& encoded) {
    if (encoded.kind == TransactionKind::web3) return keccak256(encoded.bytes) == hash;
    auto parsed = parse_transaction(suite, encoded);
    if (parsed) put_hashes(suite, {&*parsed, 1});
    return parsed && parsed->tx.hash == hash;
  });
}

// Searches one file. Verifies only the block with the transaction and the membership changes before it.
class Search {
 public:
  Search(const ProofRequest& request, BlockNumber last) : request_(request), last_(last) {}

  // Each overload returns false if the rest of the file is not needed.
  Result<bool> operator()(FileHead& head) {
    genesis_ = TRY(Genesis::parse(head.genesis, "the archive's genesis"));
    proof_.genesis = genesis_.to_text();
    return true;
  }

  Result<bool> operator()(proof::EpochEnd& end) {
    epoch_bytes_ += sizeof end + end.last.header.size() + end.next_config.size();
    for (const IndexedSignature& one : end.last.signatures) epoch_bytes_ += kSignatureBytes + one.signature.size();
    if (epoch_bytes_ > kEpochBytesMax) return fail(Code::too_large, "too many membership changes for one proof");
    proof_.epochs.push_back(std::move(end));
    return true;
  }

  Result<bool> operator()(Block& block) {
    if (has_claim()) return extend_path(block);
    if (request_.block.value_or(block.number()) == block.number() &&
        has_transaction(genesis_.config.suite, block, request_.transaction))
      TRY(claim(block));
    if (has_claim() && block.unsigned_header) return begin_path(block.number());
    if (has_claim() || request_.block == block.number()) return false;
    if (block.next_config.empty()) return true;
    proof::EpochEnd end{std::move(block.signed_header), std::move(block.next_config)};
    return (*this)(end);
  }

  Result<bool> operator()(FileEnd& end) {
    if (!has_claim()) return false;
    for (const BlockHeader& header : end.path | std::views::reverse) proof_.history.push_back(header_message(header));
    std::ranges::reverse(proof_.history);
    lacks_path_ = false;
    return false;
  }

  bool is_found() const { return has_claim() && !lacks_path_; }
  proof::Proof take() { return std::move(proof_); }

 private:
  bool has_claim() const { return proof_.claim.index() != 0; }

  // An imported block is proven by the headers that lead to it: those of the file's end, then some of its own blocks.
  bool begin_path(BlockNumber target) {
    lacks_path_ = true;
    for (auto number = std::min(last_, genesis_.number() - 1); number > target; number = next_on_path(number, target))
      path_.push_back(number);
    return true;
  }

  bool extend_path(const Block& block) {
    if (path_.empty() || path_.back() != block.number() || !block.unsigned_header) return true;
    proof_.history.push_back(header_message(*block.unsigned_header));
    path_.pop_back();
    return true;
  }

  // Ignores a transaction that this block skipped, because a later block may have executed it.
  Result<void> claim(const Block& block) {
    BlockChecker checker(Origin(genesis_), Depth::contents);
    for (const proof::EpochEnd& end : proof_.epochs) TRY(checker.follow(end));
    auto checked = TRY(checker.check(block));
    std::vector<Transaction> ran;
    ran.reserve(checked.run.size());
    for (const std::uint32_t place : checked.run) ran.push_back(std::move(checked.transactions[place]));
    const auto found = std::ranges::find(ran, request_.transaction, &Transaction::hash);
    if (found == ran.end()) return {};
    if (!checked.proven.extra.transactions_trie)
      return fail(Code::not_supported, "block {} predates feature_state_trie and has no transaction trie",
                  block.number());
    proof::TransactionClaim claim{.index = static_cast<std::uint32_t>(found - ran.begin()), .log = request_.event};
    if (request_.with_receipt || request_.event) claim.receipt_nodes.emplace();
    const auto tries = TRY(ledger::TransactionTries::build(genesis_.config.suite, ran, block.receipts));
    TRY(tries.prove(claim));
    proof_.block = block.signed_header;
    if (block.unsigned_header) proof_.block = {.header = header_message(*block.unsigned_header)};
    proof_.claim = std::move(claim);
    return {};
  }

  const ProofRequest& request_;
  const BlockNumber last_;         // of the file
  std::vector<BlockNumber> path_;  // The blocks whose headers are still to come, the next one last.
  bool lacks_path_ = false;
  Genesis genesis_;
  proof::Proof proof_;
  std::size_t epoch_bytes_ = 0;
};

}  // namespace

Result<proof::Proof> prove(const std::string& folder, const ProofRequest& request) {
  const auto files = TRY(list_some_files(folder));
  bool has_searched = false;
  std::optional<Error> unread;  // a damaged file does not hide the others
  for (auto file = files.rbegin(); file != files.rend(); ++file) {
    if (request.block && (*request.block < file->first || *request.block > file->last)) continue;
    has_searched = true;
    Search search(request, file->last);
    const auto read = read_file(file->path, [&](Record& record) { return std::visit(search, record); });
    if (search.is_found()) return search.take();
    if (!read && read.error().code != Code::corrupt && read.error().code != Code::io) return pass(read);
    if (!read && !unread) unread = read.error();
  }
  if (unread) return std::unexpected(*unread);
  if (!has_searched)
    return fail(Code::not_found, "archive {} does not contain block {}", folder, request.block.value_or(0));
  if (request.block)
    return fail(Code::not_found, "transaction {} was not executed in block {}", to_hex0x(request.transaction),
                *request.block);
  return fail(Code::not_found, "archive {} does not contain transaction {} (searched blocks {} to {})", folder,
              to_hex0x(request.transaction), files.front().first, files.back().last);
}

}  // namespace hanse::node::archive
