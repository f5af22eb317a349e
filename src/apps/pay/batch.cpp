// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/pay/batch.hpp"

#include <filesystem>
#include <thread>

#include "apps/pay/result_file.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "base/utc_time.hpp"
#include "client/requests/sending.hpp"
#include "client/requests/token_errors.hpp"
#include "client/shell/address_book.hpp"
#include "client/shell/payments.hpp"
#include "codec/abi.hpp"

namespace hanse::pay {
namespace {

using outbox::State;

// Without an estimate, a row that cannot be paid reverts in a block. It then has a final outcome, whatever the timing.
constexpr std::uint64_t kRowGasLimit = 1'000'000;

Result<void> for_each_chunk(const reconcile::Spool& spool, const std::function<Result<void>(std::span<Row>)>& visit) {
  constexpr std::size_t kChunkRows = 5'000;  // Half of a signer's default queue.
  std::vector<Row> rows;
  TRY(spool.for_each([&](std::string_view item) -> Result<void> {
    rows.push_back(TRY(tars::decode<Row>(as_bytes(item))));
    if (rows.size() < kChunkRows) return {};
    TRY(visit(rows));
    rows.clear();
    return {};
  }));
  return visit(rows);
}

std::vector<Row*> pending_rows(std::span<Row> rows) {
  std::vector<Row*> pending;
  for (Row& row : rows)
    if (row.state == State::pending) pending.push_back(&row);
  return pending;
}

}  // namespace

void Standing::add(const Row& row) {
  Tally& unpaid = row.has_failed() ? failed : open;
  (row.is_paid() ? paid : unpaid).add(row);
  if (first_problem.empty() && !row.reason.empty())
    first_problem = fmt::format("line {}: {}", row.line, printable(row.reason));
}

Result<Batch> Batch::prepare(BatchOptions options, const OnProgress& on_progress) {
  Batch batch(std::move(options));
  TRY(batch.connect());
  BatchOptions& given = batch.options_;
  const shell::Currency& currency = batch.terms_.currency;
  batch.file_ = TRY(read_payment_file(given.file, batch.terms_));
  if (!given.total.empty() && TRY(shell::parse_tokens(given.total, currency)) != batch.file_.all.total)
    return fail(Code::bad_request, "the file adds up to {}, not to the amount of --total",
                shell::format_tokens(batch.file_.all.total, currency));
  if (given.result_path.empty()) given.result_path = default_result_path(given.file.path, batch.file_);
  if (std::error_code ignored; std::filesystem::equivalent(given.result_path, given.file.path, ignored))
    return fail(Code::bad_request, "--out would overwrite the file of payments");
  TRY(check_replaceable(given.result_path, batch.terms_.payer));
  TRY(batch.find_open_rows(on_progress));
  return batch;
}

// The balance is read before the rows. Otherwise, a killed run's last payments could count against it twice.
Result<void> Batch::connect() {
  const shell::Profile& profile = options_.profile;
  const shell::Balance balance = TRY(shell::query_balance(profile, profile.from, options_.token));
  const Address token = TRY((shell::AddressBook{profile.endpoint, profile.accounts}.resolve(options_.token)));
  terms_ = {token, balance.account, balance.currency, wall_clock_ms()};
  balance_ = balance.amount;
  node_ = TRY(client::connector_of(profile.endpoint)());
  if (!TRY(node_->status(terms_.payer)).has_ids)
    return fail(Code::not_supported, "paying a file needs {}; see docs/operate/upgrade.md", kPaymentIdsKey);
  has_references_ = TRY(shell::has_references(profile.endpoint, token));
  return {};
}

Result<void> Batch::find_open_rows(const OnProgress& on_progress) {
  ProgressStage stage(on_progress, "checking", ProgressUnit::items, file_.all.count);
  reconcile::Spool checked(kRowsInMemoryBytes);
  TRY(for_each_chunk(file_.rows, [&](std::span<Row> rows) -> Result<void> {
    TRY(look_up(pending_rows(rows)));
    for (Row& row : rows) {
      if (row.state == State::rejected)
        return fail(Code::in_use, "{}, line {}: {}", options_.file.path, row.line, row.reason);
      if (options_.retries_failed && row.has_failed())
        row = {row.line, row.payee, row.amount, row.reference, row.group, row.attempt};
      standing_.add(row);
      add_row(checked, row);
    }
    stage.advance(rows.size());
    return {};
  }));
  file_.rows = std::move(checked);
  return {};
}

outbox::Payment Batch::payment_of(const Row& row) const {
  const outbox::Network& network = node_->network();
  const std::string_view function =
      has_references_ ? "transferWithReference(address,uint256,string)" : "transfer(address,uint256)";
  const std::array<abi::Value, 3> arguments{U256::from_be(row.payee), row.amount, std::string_view(row.reference)};
  const Hash selector = hash_of(network.suite, as_bytes(function));
  outbox::Payment payment{.id = row_id(file_.batch, row.reference, row.attempt)};
  payment.call = {.to = terms_.token, .input = to_bytes(BytesView(selector).first(4)), .gas_limit = kRowGasLimit};
  append(payment.call.input, abi::encode(std::span(arguments).first(has_references_ ? 3 : 2)));
  if (network.kind == TransactionKind::web3) payment.call.chain_id = network.chain_id;
  payment.digest = digest_of(payment.call);
  return payment;
}

// Follows each row's attempts until one has succeeded or is unused. After an error, no row is changed.
Result<void> Batch::look_up(Rows rows) {
  std::vector<Row> copies;
  for (const Row* row : rows) copies.push_back(*row);
  Rows paid;
  for (Rows asked = pending_rows(copies); !asked.empty();) {
    std::vector<std::string> ids;
    for (const Row* row : asked) ids.push_back(row_id(file_.batch, row->reference, row->attempt));
    auto found = node_->look_up(terms_.payer, ids);
    Rows failed;
    for (std::size_t i = 0; i < asked.size(); ++i) {
      const std::optional<outbox::Payment> recorded = TRY(std::move(found[i]));
      if (!recorded) continue;
      Row& row = *asked[i];
      row.state = recorded->state;
      row.transaction = recorded->transaction;
      row.block_number = recorded->block_number;
      row.reason.clear();
      if (row.has_failed()) {
        const outbox::Failure unexecuted{.text = std::string(name_of(row.state))};
        row.reason = client::with_token_error_name(*recorded).failure.value_or(unexecuted).text;
        ++row.attempt;
        failed.push_back(&row);
      } else if (recorded->content == outbox::content_of(node_->network().suite, payment_of(row).call)) {
        paid.push_back(&row);
      } else {
        row.state = State::rejected;
        row.reason = fmt::format(
            "transaction {} has already paid this batch and reference, with another token, payee, amount or "
            "spelling. Restore the row, or give new payments a new batch name",
            to_hex0x(row.transaction.value_or(Hash())));
      }
    }
    asked = std::move(failed);
  }
  if (!has_references_) TRY(check_transfers(paid));
  for (std::size_t i = 0; i < rows.size(); ++i) *rows[i] = std::move(copies[i]);
  return {};
}

// Some tokens return false instead of reverting. Such an attempt has used its ID, but has paid nothing.
Result<void> Batch::check_transfers(const Rows& rows) {
  const std::string event = to_hex(hash_of(node_->network().suite, as_bytes("Transfer(address,address,uint256)")));
  std::vector<Hash> hashes;
  for (const Row* row : rows) hashes.push_back(row->transaction.value_or(Hash()));
  const std::vector<outbox::Receipt> receipts = node_->receipts(hashes);
  if (receipts.size() != rows.size())
    return fail(Code::not_found, "the node does not return the receipts of all paid rows");
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (receipts[i].json.contains(event)) continue;
    rows[i]->state = State::rejected;
    rows[i]->reason = "the token accepted the call, but logged no transfer; check the row, and remove it from the file";
  }
  return {};
}

Result<void> Batch::check_balance() const {
  if (standing_.open.total <= balance_) return {};
  return fail(Code::insufficient_funds, "the rows to pay add up to {}, but the balance is {}",
              shell::format_tokens(standing_.open.total, terms_.currency),
              shell::format_tokens(balance_, terms_.currency));
}

// Fails with the last problem if it has to give up.
Result<void> Batch::send(const Submit& submit, Rows open) {
  using Clock = std::chrono::steady_clock;
  for (auto progress_at = Clock::now(); !open.empty();) {
    std::vector<outbox::Payment> payments;
    for (const Row* row : open) payments.push_back(payment_of(*row));
    Refusals refusals;
    const Result<void> submitted = submit(std::move(payments), refusals);
    const Result<void> checked = look_up(open);
    const auto is_settled = [&](Row* row) {
      if (row->state != State::pending) return true;
      const auto refusal = refusals.find(row_id(file_.batch, row->reference, row->attempt));
      if (refusal != refusals.end()) row->reason = refusal->second;
      return refusal != refusals.end();
    };
    if (std::erase_if(open, is_settled) > 0) progress_at = Clock::now();
    else if (Clock::now() - progress_at < std::chrono::milliseconds(client::kDecidedWithinMs))
      std::this_thread::sleep_for(std::chrono::milliseconds(100));
    else if (!submitted || !checked) return submitted ? checked : submitted;
    else return fail(Code::timeout, "the node does not have the payments that the signer has sent");
  }
  return {};
}

Result<Standing> Batch::pay(const OnProgress& on_progress) {
  TRY(check_balance());
  const shell::Profile& profile = options_.profile;
  Submit submit;
  if (options_.signer.text.empty()) {
    const KeyPair key = TRY(client::find_account(profile.accounts, profile.from, node_->network().suite));
    submit = TRY(submit_with_key(profile.endpoint, key));
  } else {
    submit = TRY(submit_to_signer(options_.signer, terms_.payer));
  }
  ResultFile result(file_, terms_);
  TRY(result.create(options_.result_path));
  ProgressStage stage(on_progress, "paying", ProgressUnit::transactions, standing_.open.count);
  Standing standing;
  Result<void> sent;
  TRY(for_each_chunk(file_.rows, [&](std::span<Row> rows) -> Result<void> {
    const Rows open = pending_rows(rows);
    if (sent) sent = send(submit, open);
    stage.advance(open.size());
    for (Row& row : rows) {
      if (!sent && row.state == State::pending && row.reason.empty()) row.reason = sent.error().text;
      standing.add(row);
      result.add(row);
    }
    return {};
  }));
  TRY(result.publish());
  return standing;
}

}  // namespace hanse::pay
