// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/light/proven_chain.hpp"

#include "base/hex.hpp"
#include "codec/json_writer.hpp"
#include "codec/tars.hpp"
#include "node/proof/describe_proof.hpp"
#include "node/proof/proof_file.hpp"
#include "protocol/ethereum/ethereum_header.hpp"
#include "protocol/ethereum/imported_block.hpp"
#include "services/light/upstream_answer.hpp"
#include "storage/ledger/genesis_block.hpp"

namespace hanse::light {
namespace {

constexpr std::size_t kHeadersKept = 512, kBodiesKept = 4;
constexpr std::chrono::seconds kCurrentNodeLagMax{10};
constexpr std::string_view kBlockSubject = R"({"kind":"block"})", kLatest = R"("latest")";

std::string number_param(BlockNumber number) {
  return JsonWriter().quantity(static_cast<std::uint64_t>(number)).take();
}
std::string hex_param(BytesView bytes) { return JsonWriter().hex(bytes).take(); }
std::string receipt_subject(const Hash& hash) {
  return fmt::format(R"({{"kind":"receipt","hash":{}}})", hex_param(hash));
}

std::unexpected<Error> wrong_subject(std::string_view what) {
  return fail(Code::bad_encoding, "the proof is for the wrong {}", what);
}

template <class Fact>
Result<Fact> fact_of(const Block& block, const proof::Claim& claim) {
  auto fact = TRY(proof::check_claim(block.config.suite, block, claim));
  if (!std::holds_alternative<Fact>(fact)) return wrong_subject("kind of claim");
  return std::get<Fact>(std::move(fact));
}

Result<proof::ProvenTransaction> receipt_fact_of(const Block& block, const proof::Claim& claim, const Hash& hash) {
  auto fact = fact_of<proof::ProvenTransaction>(block, claim);
  if (fact && (fact->transaction.hash != hash || !fact->receipt)) return wrong_subject("transaction");
  return fact;
}

// Checked before querying, so that the failure does not demote an upstream.
Result<void> check_has_tries(const Block& block) {
  if (block.extra.state_root_scheme == kTrieScheme) return {};
  return fail(Code::not_supported,
              "cannot verify the contents of block {}: feature_state_trie was not enabled at that block",
              block.header.number);
}

}  // namespace

ProvenChain::ProvenChain(const Genesis& genesis, Upstreams upstreams, bool is_native, Log log)
    : genesis_(genesis),
      genesis_text_(genesis.to_text()),
      is_native_(is_native),
      log_(std::move(log)),
      upstreams_(std::move(upstreams)),
      epochs_(genesis.config, genesis.number()) {
  ledger::GenesisBlock first = ledger::make_genesis_block(genesis);
  const HeaderExtra extra{.state_root_scheme = genesis.imported ? kTrieScheme : 0};
  head_ = genesis_block_ =
      std::make_shared<const Block>(Block{{std::move(first.header), extra, first.hash, {}, {}}, genesis.config});
  genesis_state_ = std::move(first.diff);
}

const state::StateDiff* ProvenChain::listed_state(const Block& block) const {
  return block.header.number == 0 && !genesis_.imported ? &genesis_state_ : nullptr;
}

Result<void> ProvenChain::check_has_state(const Block& block) const {
  if (block.header.number >= genesis_.number()) return check_has_tries(block);
  return fail(Code::not_supported, "block {} was imported without its state; the state is available from block {}",
              block.header.number, genesis_.number());
}

Result<void> ProvenChain::open_epoch_file(const std::string& folder) {
  file_ =
      TRY(EpochFile::open(fmt::format("{}/epochs-{}", folder, proof::fingerprint_of(genesis_text_)), epochs_, log_));
  if (epochs_.last_end()) keep(epochs_.last_end());
  log_.info("loaded the cache in {} up to epoch {}", folder, epochs_.present());
  return {};
}

BlockPtr ProvenChain::head() {
  const std::lock_guard lock(mutex_);
  return head_;
}

Epoch ProvenChain::present_epoch() {
  const std::lock_guard lock(mutex_);
  return epochs_.present();
}

void ProvenChain::keep(const BlockPtr& block) {
  if (block->header.number > head_->header.number) {
    head_ = block;
    head_verified_at_ = std::chrono::steady_clock::now();
  }
  headers_.emplace(block->header.number, block);
  if (headers_.size() > kHeadersKept) headers_.erase(headers_.begin());
}

Request ProvenChain::proof_request(std::string_view subject, std::string_view block, Epoch first_epoch) const {
  JsonWriter params;
  params.begin_array();
  if (is_native_) params.text(first_config().group_id);
  return {is_native_ ? "getProof" : "hanse_getProof",
          params.raw(subject).raw(block).quantity(first_epoch).end_array().take()};
}

Result<proof::Proof> ProvenChain::parse(std::string_view text) const {
  auto proof = proof::parse_proof(text);
  if (!proof || proof->genesis == genesis_text_) return proof;
  return fail(Code::wrong_genesis, "genesis mismatch: {:.400}", genesis_difference(genesis_text_, proof->genesis));
}

// Each page must certify another epoch, so an upstream cannot make this loop forever.
Result<proof::Proof> ProvenChain::fetch_proof(Upstream& upstream, std::string_view subject, std::string_view block) {
  for (;;) {
    const Epoch known = present_epoch();
    const auto text = upstream.ask(proof_request(subject, block, known));
    if (text) return parse(*text);
    if (text.error().cause != Cause::too_many_epochs) return pass(text);
    const BlockNumber page_end = text.error().block_number;
    const auto page = TRY(upstream.ask(proof_request(kBlockSubject, number_param(page_end), known)));
    const auto page_proof = TRY(parse(page));
    TRY(certify(page_proof));
    if (present_epoch() == known) return fail(Code::bad_encoding, "the response contains no new epochs");
  }
}

Result<BlockPtr> ProvenChain::certify(const proof::Proof& proof) {
  if (proof::is_unsigned(genesis_, proof))
    return std::make_shared<const Block>(Block{TRY(proof::check_unsigned(genesis_, proof)), genesis_.config});
  const std::lock_guard lock(mutex_);
  for (const proof::EpochEnd& end : proof.epochs) {
    if (!TRY(epochs_.follow(end))) continue;
    keep(epochs_.last_end());
    if (const auto saved = file_ ? file_->append(end) : Result<void>(); !saved) {
      log_.error("epoch caching disabled after a write error: {}", saved.error().text);
      file_.reset();
    }
  }
  const auto known = headers_.find(claimed_number(proof.block));
  if (known != headers_.end() && known->second->hash == hash_of(first_config().suite, proof.block.header))
    return known->second;
  auto block = epochs_.check(proof.block);
  if (block) keep(*block);
  return block;
}

Result<BlockPtr> ProvenChain::fetch_block(Upstream& upstream, std::string_view block) {
  return certify(TRY(fetch_proof(upstream, kBlockSubject, block)));
}

// A stale node refuses to name its latest block, but one of release 0.4.0 does not.
Result<void> ProvenChain::confirm_head(Upstream& upstream, BlockNumber shown,
                                       std::chrono::steady_clock::time_point asked_at) {
  const std::scoped_lock lock(mutex_);
  if (shown < head_->header.number && head_verified_at_ < asked_at) {
    const Error behind{Code::not_current, fmt::format("its latest block is {}, but block {} is already verified", shown,
                                                      head_->header.number)};
    if (asked_at - head_verified_at_ > kCurrentNodeLagMax) return std::unexpected(behind);
    upstream.report(behind);
  }
  confirmed_at_ = std::max(confirmed_at_.value_or(asked_at), asked_at);
  return {};
}

Result<BlockPtr> ProvenChain::latest() {
  const auto asked_at = std::chrono::steady_clock::now();
  const auto head_of = [&](Upstream& upstream, const rpc::Outcome& outcome) -> Result<BlockPtr> {
    if (outcome) return certify(TRY(parse(*outcome)));
    const Error error = error_of(outcome.error());
    if (error.cause == Cause::chain_at_genesis) return genesis_block_;
    if (error.cause == Cause::too_many_epochs) return fetch_block(upstream, kLatest);
    return std::unexpected(error);
  };
  TRY(upstreams_.query_all(proof_request(kBlockSubject, kLatest, present_epoch()),
                           [&](Upstream& upstream, const rpc::Outcome& outcome) -> Result<void> {
                             const auto shown = head_of(upstream, outcome);
                             if (!shown)
                               return fail(shown.error().code == Code::not_found ? Code::refused : shown.error().code,
                                           "{}", shown.error().text);
                             return confirm_head(upstream, (*shown)->header.number, asked_at);
                           }));
  return head();
}

Result<BlockPtr> ProvenChain::newest() {
  if (auto block = latest(); block || block.error().code != Code::not_current) return block;
  const std::string group_params = JsonWriter().begin_array().text(first_config().group_id).text("").end_array().take();
  const Request request = is_native_ ? Request{"getBlockNumber", group_params} : Request{"eth_blockNumber", "[]"};
  TRY(upstreams_.query_all(request, [&](Upstream& upstream, const rpc::Outcome& outcome) -> Result<void> {
    if (!outcome) return std::unexpected(error_of(outcome.error()));
    const BlockNumber number = TRY(read_block_number(*outcome));
    if (number > head()->header.number) TRY(fetch_block(upstream, number_param(number)));
    return {};
  }));
  return head();
}

HeadStatus ProvenChain::head_status() {
  const auto block = latest();
  const std::scoped_lock lock(mutex_);
  HeadStatus status{.number = head_->header.number};
  if (!block) status.error = block.error();
  if (confirmed_at_)
    status.age = std::chrono::floor<std::chrono::milliseconds>(std::chrono::steady_clock::now() - *confirmed_at_);
  return status;
}

Result<BlockPtr> ProvenChain::block(const port::BlockRef& wanted) {
  if (const auto* number = std::get_if<BlockNumber>(&wanted)) return block_by_number(*number);
  if (const auto* hash = std::get_if<Hash>(&wanted)) return block_by_hash(*hash);
  return latest();
}

Result<BlockPtr> ProvenChain::block_by_number(BlockNumber number) {
  if (number == genesis_.number()) return genesis_block_;
  if (number > head()->header.number) {
    const auto last = latest();
    if (!last && last.error().code != Code::not_current) return pass(last);  // A stale upstream may have the block.
    if (last && number > (*last)->header.number)
      return fail(Code::not_found, "no upstream has block {}; the latest is {}", number, (*last)->header.number);
  }
  {
    const std::lock_guard lock(mutex_);
    if (const auto known = headers_.find(number); known != headers_.end()) return known->second;
  }
  return upstreams_.first<BlockPtr>([&](Upstream& upstream) -> Result<BlockPtr> {
    auto shown = fetch_block(upstream, number_param(number));
    if (shown && (*shown)->header.number != number) return wrong_subject("block");
    return shown;
  });
}

Result<BlockPtr> ProvenChain::block_by_hash(const Hash& hash) {
  const auto has_it = [&](const Block& block) {
    return block.hash == hash || web3_hash_of(block.header, block.hash) == hash;
  };
  if (has_it(*genesis_block_)) return genesis_block_;
  return upstreams_.first<BlockPtr>([&](Upstream& upstream) -> Result<BlockPtr> {
    auto shown = fetch_block(upstream, hex_param(hash));
    if (shown && !has_it(**shown)) return wrong_subject("block");
    return shown;
  });
}

// Proofs include a new epoch's configuration only with a later block, which an idle group does not produce. It is
// therefore read from this block's state (docs/internals/storage/keys.md).
Result<GroupConfig> ProvenChain::config_after(const Block& block) {
  if (block.header.number <= genesis_.number() || config_hash(block.config) == block.extra.next_config)
    return block.config;
  Bytes key;
  append_be(key, block.config.epoch + 1);
  const auto planned = TRY(row(block, "config", key));
  auto next = tars::decode<GroupConfig>(planned.value_or(Bytes()));
  if (!next || config_hash(*next) != block.extra.next_config)
    return fail(Code::not_supported,
                "cannot verify the configuration after block {}; it may require a newer version of the light client",
                block.header.number);
  return next;
}

Result<AccountProof> ProvenChain::account(const Block& block, const Address& address, std::span<const Hash> slots) {
  TRY(check_has_state(block));
  JsonWriter json;
  json.begin_object().key("kind").text("account").key("address").hex(address).key("slots").begin_array();
  for (const Hash& slot : slots) json.hex(slot);
  const std::string subject = json.end_array().end_object().take();
  return upstreams_.first<AccountProof>([&](Upstream& upstream) -> Result<AccountProof> {
    auto proof = TRY(fetch_proof(upstream, subject, number_param(block.header.number)));
    auto fact = TRY(fact_of<proof::ProvenAccount>(block, proof.claim));
    if (fact.address != address) return wrong_subject("account");
    if (!std::ranges::equal(fact.slots, slots, {}, &std::pair<Hash, Hash>::first)) return wrong_subject("slot");
    return AccountProof{std::get<proof::AccountClaim>(std::move(proof.claim)), std::move(fact)};
  });
}

Result<std::optional<Bytes>> ProvenChain::row(const Block& block, std::string_view table, BytesView key) {
  TRY(check_has_state(block));
  JsonWriter json;
  json.begin_object().key("kind").text("row").key("table").text(table).key("row").hex(key);
  const std::string subject = json.end_object().take();
  return upstreams_.first<std::optional<Bytes>>([&](Upstream& upstream) -> Result<std::optional<Bytes>> {
    const auto proof = TRY(fetch_proof(upstream, subject, number_param(block.header.number)));
    auto fact = TRY(fact_of<proof::ProvenRow>(block, proof.claim));
    if (fact.table != table || !equal(fact.row, key)) return wrong_subject("row");
    return std::move(fact.value);
  });
}

Result<Bytes> ProvenChain::code(const Block& block, const Address& address, const Hash& code_hash) {
  const GroupConfig& config = block.config;
  JsonWriter params;
  if (is_native_) params.begin_array().text(config.group_id).text("").hex(address);
  else params.begin_array().hex(address).raw(number_param(block.header.number));
  const Request request{is_native_ ? "getCode" : "eth_getCode", params.end_array().take()};
  return upstreams_.first<Bytes>([&](Upstream& upstream) -> Result<Bytes> {
    const auto text = upstream.ask(request);
    auto bytes = text ? read_hex(*text) : pass(text);
    if (!bytes || hash_of(config.suite, *bytes) == code_hash) return bytes;
    return fail(Code::bad_encoding, "the code of {} does not match its hash at block {}", to_hex0x(address),
                block.header.number);
  });
}

Result<Body> ProvenChain::fetch_web3_body(Upstream& upstream, const Block& block) {
  const auto listed =
      TRY(upstream.ask({"eth_getBlockReceipts", fmt::format("[{}]", number_param(block.header.number))}));
  auto claimed = TRY(read_receipts(listed));
  Body body{{}, std::move(claimed.receipts)};
  const auto asked = upstream.query_many(
      body.receipts.size(),
      [&](std::size_t i) {
        return Request{"eth_getRawTransactionByHash", fmt::format("[{}]", hex_param(claimed.transactions[i]))};
      },
      [&](const std::string& text) -> Result<void> {
        const auto bytes = TRY(read_hex(text));
        body.transactions.push_back(TRY(decode_either_kind(block.config.suite, bytes)));
        return {};
      });
  if (!asked) return pass(asked);
  return body;
}

// The native port has no call for a block's receipts or for a transaction as it was signed, but their proofs hold both.
Result<Body> ProvenChain::fetch_native_body(Upstream& upstream, const Block& block) {
  JsonWriter params;
  params.begin_array().text(block.config.group_id).text("").number(block.header.number).boolean(false).boolean(true);
  const auto listed = TRY(upstream.ask({"getBlockByNumber", params.end_array().take()}));
  const auto hashes = TRY(read_transaction_hashes(listed));
  Body body;
  const auto asked = upstream.query_many(
      hashes.size(),
      [&](std::size_t i) { return proof_request(receipt_subject(hashes[i]), kLatest, block.config.epoch); },
      [&](const std::string& text) -> Result<void> {
        const auto proof = TRY(parse(text));
        auto fact = TRY(receipt_fact_of(block, proof.claim, hashes[body.receipts.size()]));
        body.transactions.push_back(std::move(fact.transaction));
        body.receipts.push_back(receipt_of(std::move(*fact.receipt)));
        return {};
      });
  if (!asked) return pass(asked);
  return body;
}

Result<std::shared_ptr<const Body>> ProvenChain::body(const Block& block) {
  if (block.header.number == 0 || block.header.number == genesis_.number()) return std::make_shared<const Body>();
  TRY(check_has_tries(block));
  if (const auto old = imported_block_of(block.header); old && old->blob_gas_used.value_or(0) > 0)
    return fail(Code::not_supported, "cannot verify the blob transactions of imported block {}; ask a node",
                block.header.number);
  {
    const std::lock_guard lock(mutex_);
    for (const CachedBody& known : bodies_)
      if (known.block->hash == block.hash) return known.body;
  }
  auto checked = upstreams_.first<Body>([&](Upstream& upstream) -> Result<Body> {
    auto claimed = is_native_ ? fetch_native_body(upstream, block) : fetch_web3_body(upstream, block);
    return claimed ? check_body(block, std::move(*claimed)) : pass(claimed);
  });
  if (!checked) return fail(Code::unreachable, "{}", checked.error().text);  // never not_found: the block is there
  CachedBody cached{std::make_shared<const Block>(block), std::make_shared<const Body>(std::move(*checked))};
  const std::vector<Transaction>& transactions = cached.body->transactions;
  for (std::size_t i = 0; i < transactions.size(); ++i) cached.indexes.emplace(transactions[i].hash, i);
  const std::lock_guard lock(mutex_);
  if (bodies_.size() == kBodiesKept) bodies_.pop_front();
  return bodies_.emplace_back(std::move(cached)).body;
}

std::optional<Included> ProvenChain::find_in_bodies(const Hash& hash) {
  const std::lock_guard lock(mutex_);
  for (const auto& [block, body, indexes] : bodies_)
    if (const auto found = indexes.find(hash); found != indexes.end())
      return Included{block, body->transactions[found->second], body->receipts[found->second]};
  return std::nullopt;
}

Result<Included> ProvenChain::transaction(const Hash& hash) {
  if (auto known = find_in_bodies(hash)) return std::move(*known);
  using Shown = std::pair<BlockPtr, proof::ProvenTransaction>;
  auto shown = TRY(upstreams_.first<Shown>([&](Upstream& upstream) -> Result<Shown> {
    const auto proof = TRY(fetch_proof(upstream, receipt_subject(hash), kLatest));
    const auto block = TRY(certify(proof));
    auto fact = TRY(receipt_fact_of(*block, proof.claim, hash));
    return Shown(block, std::move(fact));
  }));
  auto& [block, fact] = shown;
  if (fact.index == 0) {
    Body first{{std::move(fact.transaction)}, {receipt_of(std::move(*fact.receipt))}};
    complete_receipts(*block, first);
    return Included{block, std::move(first.transactions[0]), std::move(first.receipts[0])};
  }
  // Its gas usage and log indexes are derived from the preceding receipts.
  const auto whole = TRY(body(*block));
  return Included{block, whole->transactions.at(fact.index), whole->receipts.at(fact.index)};
}

}  // namespace hanse::light
