// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/bench/population/run.hpp"

#include <algorithm>

#include "client/bench/bench_calls.hpp"
#include "client/bench/population/verify.hpp"

namespace hanse::bench {
namespace {

// Reading a balance before the run puts it in the node's cache, so only a sample of the transactions is followed.
constexpr std::size_t kSampledTransactionsMax = 50;

// Transaction i goes from sender `first_sender + i % sender_count` to `targets[i]`.
struct Schedule {
  Traffic traffic = Traffic::erc20;
  Address token;
  std::uint64_t first_sender = 0;
  std::uint64_t sender_count = 0;
  std::vector<std::uint64_t> targets;
  std::vector<Pool> pools;
  std::uint64_t chain_id = 0;
  U256 fee;
};

std::uint64_t count_transactions_to(const Schedule& schedule, std::uint64_t target) {
  return static_cast<std::uint64_t>(std::ranges::count(schedule.targets, target));
}

std::uint64_t count_transactions_from(const Schedule& schedule, std::uint64_t sender) {
  return (schedule.targets.size() + schedule.sender_count - 1 - sender) / schedule.sender_count;
}

// Returns raw transactions.
std::vector<SignedTransaction> sign_schedule(const Schedule& schedule) {
  std::vector<SignedTransaction> transactions(schedule.targets.size());
  for_each_in_parallel(transactions.size(), [&](std::size_t i) {
    const std::uint64_t target = schedule.targets[i];
    const Address to = schedule.traffic == Traffic::swap ? schedule.pools[target].address : account_address(target);
    sdk::Web3Order order = make_order(schedule.traffic, schedule.token, to);
    order.chain_id = schedule.chain_id;
    order.fee = schedule.fee;
    order.nonce = i / schedule.sender_count;  // A node would reject a sender that signed before this run.
    sdk::Account sender;                      // Signing needs only the secret.
    sender.key.secret = derive_sender_secret(schedule.token, schedule.first_sender + i % schedule.sender_count);
    const Bytes bytes = sign_legacy(sender, order);
    transactions[i] = {std::string(as_text(bytes)), sdk::web3_transaction_hash(bytes)};
  });
  return transactions;
}

// Balances from before the load.
struct Samples {
  std::vector<std::pair<Balance, Balance>> pools;  // base and quote
  std::vector<std::pair<std::uint64_t, Balance>> senders;
  std::vector<std::pair<std::uint64_t, Balance>> recipients;
};

Result<Samples> read_samples(sdk::Web3Client& client, const Schedule& schedule) {
  Samples samples;
  for (const Pool& pool : schedule.pools) {
    const Balance base = TRY(read_balance(client, schedule.token, pool.address));
    const Balance quote = TRY(read_balance(client, pool.quote, pool.address));
    samples.pools.emplace_back(base, quote);
  }
  std::optional<Address> token;
  if (schedule.traffic != Traffic::transfer) token = schedule.token;
  const std::size_t count = std::min(kSampledTransactionsMax, schedule.targets.size());
  for (std::size_t sample = 0; sample < count; ++sample) {
    const std::size_t i = sample * schedule.targets.size() / count;
    const std::uint64_t sender = i % schedule.sender_count;
    const Address address = derive_sender(schedule.token, schedule.first_sender + sender).address;
    const Balance from = TRY(read_balance(client, token, address));
    if (from.amount.is_zero()) return fail(Code::bad_config, "sender {} is not funded", to_hex0x(from.owner));
    samples.senders.emplace_back(sender, from);
    if (schedule.traffic == Traffic::swap) continue;
    const Balance to = TRY(read_balance(client, token, account_address(schedule.targets[i])));
    if (to.amount.is_zero())
      return fail(Code::bad_config, "account {} does not have the expected initial balance", to_hex0x(to.owner));
    samples.recipients.emplace_back(schedule.targets[i], to);
  }
  return samples;
}

// Returns the balances that the samples must have after the transactions of `schedule`.
Result<std::vector<Balance>> predict_balances(const Schedule& schedule, const Samples& samples) {
  U256 cost = schedule.traffic == Traffic::swap ? kSwapAmount : 1;
  if (schedule.traffic == Traffic::transfer) {
    U256 gas_cost = schedule.fee;
    if (!multiply_by(gas_cost, kCoinTransferGas) || !add_to(cost, gas_cost))
      return fail(Code::bad_config, "the gas price is too high");
  }
  std::vector<Balance> balances;
  for (std::size_t i = 0; i < samples.pools.size(); ++i) {
    const auto& [base, quote] = samples.pools[i];
    const Reserves after =
        reserves_after({base.amount.limbs[0], quote.amount.limbs[0]}, count_transactions_to(schedule, i));
    balances.push_back({base.token, base.owner, after.base});
    balances.push_back({quote.token, quote.owner, after.quote});
  }
  for (auto [sender, from] : samples.senders) {
    U256 spent = cost;
    if (!multiply_by(spent, count_transactions_from(schedule, sender)) || !subtract_from(from.amount, spent))
      return fail(Code::bad_config, "sender {} could not pay for its transactions", to_hex0x(from.owner));
    balances.push_back(from);
  }
  for (auto [target, to] : samples.recipients) {
    if (!add_to(to.amount, count_transactions_to(schedule, target)))
      return fail(Code::bad_config, "the balance of account {} overflows", to_hex0x(to.owner));
    balances.push_back(to);
  }
  return balances;
}

Result<ProcessUsage> read_usage_when_idle(const std::vector<int>& pids, const Notify& notify) {
  if (!TRY(wait_until_idle(pids)))
    notify("warning: the nodes did not become idle, so their resource usage may include other work");
  return read_usage(pids);
}

Result<PopulationReport> measure_load(const LoadPlan& plan, const std::vector<int>& pids, const Notify& notify) {
  PopulationReport report;
  ProcessUsage before;
  if (!pids.empty()) before = TRY(read_usage_when_idle(pids, notify));
  report.load = TRY(run_load(plan));
  if (pids.empty()) return report;
  report_progress(plan.on_progress, {"waiting until the nodes are idle"});
  report.usage = usage_between(before, TRY(read_usage_when_idle(pids, notify)));
  report.load.cpu_us_per_tx = report.usage->cpu_us / static_cast<double>(report.load.committed);
  return report;
}

Result<void> verify_load(const LoadPlan& plan, BlockNumber first, const std::vector<Balance>& balances,
                         bool skips_receipts) {
  BlockNumber last = 0;
  for (const net::ServerUrl& url : plan.urls) last = std::max(last, TRY(sdk::Web3Client(url).block_number()));
  for (const net::ServerUrl& url : plan.urls) {
    TRY(wait_for_block(url, last));
    sdk::Web3Client client(url);
    if (url == plan.urls.front() && !skips_receipts) TRY(verify_receipts(client, plan.transactions, first, last));
    TRY(verify_balances(client, balances));
  }
  return {};
}

}  // namespace

Result<PopulationReport> run_population_load(const TrafficRequest& traffic, PopulationRequest population,
                                             LoadRequest load) {
  const Way way = choose_transport(load.urls, Way::web_socket);
  // Wrong pids and URLs are reported before the preparation, which can take minutes.
  for (const int pid : load.pids) TRY(process_cpu_us(pid));
  for (const net::ServerUrl& url : load.urls) TRY(sdk::Web3Client(url).block_number());
  population.senders = load.count;
  if (traffic.senders_max > 0 && traffic.senders_max < load.count) {
    const U256 fee = TRY(sdk::Web3Client(load.urls.front()).gas_price());
    if (traffic.kind == Traffic::transfer || !fee.is_zero())
      return fail(Code::bad_request,
                  "a sender has coins for only one transaction; fewer --senders than --txs requires a token workload "
                  "and a gas price of 0");
    population.senders = traffic.senders_max;
  }
  const PopulationStatus status = TRY(prepare_population(load.urls.front(), population));

  report_progress(load.on_progress, {"preparing transactions"});
  sdk::Web3Client client(load.urls.front());
  const BlockNumber reserved_in = TRY(reserve_senders(client, status, population.senders));
  for (const net::ServerUrl& url : load.urls) TRY(wait_for_block(url, reserved_in));
  Schedule schedule{.traffic = traffic.kind,
                    .token = status.token,
                    .first_sender = status.next_sender,
                    .sender_count = population.senders};
  schedule.targets = choose_targets(traffic.kind, population.accounts, load.count, status.next_sender);
  if (traffic.kind == Traffic::swap) schedule.pools = TRY(read_pools(client, status.token));
  schedule.chain_id = TRY(client.chain_id());
  schedule.fee = TRY(client.gas_price());
  const Samples samples = TRY(read_samples(client, schedule));

  // At a fixed rate each request waits for its receipt, because polling for blocks would distort the nodes' CPU time.
  const bool waits = load.rate > 0 && load.batch == 1;
  LoadPlan plan{.urls = load.urls,
                .transactions = sign_schedule(schedule),
                .rate = load.rate,
                .answers_are_receipts = waits,
                .way = way,
                .batch = load.batch,
                .on_progress = load.on_progress,
                .raw_method = waits ? "eth_sendRawTransactionSync" : "eth_sendRawTransaction",
                .seconds_max = traffic.seconds_max};
  PopulationReport report = TRY(measure_load(plan, load.pids, population.notify));
  report_progress(load.on_progress, {"verifying"});
  // A time limit drops the end of the schedule.
  schedule.targets.resize(report.load.committed);
  plan.transactions.resize(report.load.committed);
  const auto balances = TRY(predict_balances(schedule, samples));
  TRY(verify_load(plan, reserved_in + 1, balances, traffic.skips_receipts));
  report.description = describe_traffic(traffic.kind, population.accounts);
  report.population = status;
  report.population.next_sender += population.senders;
  report.distinct_senders = std::min<std::uint64_t>(population.senders, report.load.committed);
  report.verified_receipts = traffic.skips_receipts ? 0 : plan.transactions.size();
  report.verified_balances = balances.size();
  return report;
}

}  // namespace hanse::bench
