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

// Transaction i goes from sender `first_sender + i` to `targets[i]`.
struct Schedule {
  Traffic traffic = Traffic::erc20;
  Address token;
  std::uint64_t first_sender = 0;
  std::vector<std::uint64_t> targets;
  std::vector<Pool> pools;
  std::uint64_t chain_id = 0;
  U256 fee;
};

std::uint64_t count_transactions_to(const Schedule& schedule, std::uint64_t target) {
  return static_cast<std::uint64_t>(std::ranges::count(schedule.targets, target));
}

std::vector<SignedTransaction> sign_schedule(const Schedule& schedule, std::string_view method) {
  std::vector<SignedTransaction> transactions(schedule.targets.size());
  for_each_in_parallel(transactions.size(), [&](std::size_t i) {
    const std::uint64_t target = schedule.targets[i];
    const Address to = schedule.traffic == Traffic::swap ? schedule.pools[target].address : account_address(target);
    sdk::Web3Order order = make_order(schedule.traffic, schedule.token, to);
    order.chain_id = schedule.chain_id;
    order.fee = schedule.fee;
    order.nonce = 0;  // A node would reject a sender that has signed before.
    transactions[i] = sign_request(derive_sender(schedule.token, schedule.first_sender + i), order, method);
  });
  return transactions;
}

Result<std::vector<Balance>> predict_pool_balances(sdk::Web3Client& client, const Schedule& schedule) {
  std::vector<Balance> balances;
  for (std::size_t i = 0; i < schedule.pools.size(); ++i) {
    const Pool& pool = schedule.pools[i];
    const Balance base = TRY(read_balance(client, schedule.token, pool.address));
    const Balance quote = TRY(read_balance(client, pool.quote, pool.address));
    const Reserves after =
        reserves_after({base.amount.limbs[0], quote.amount.limbs[0]}, count_transactions_to(schedule, i));
    balances.push_back({schedule.token, pool.address, after.base});
    balances.push_back({pool.quote, pool.address, after.quote});
  }
  return balances;
}

// Returns the balances that the pools, and the sampled senders and recipients, must have after the load.
Result<std::vector<Balance>> predict_balances(sdk::Web3Client& client, const Schedule& schedule) {
  std::optional<Address> token = schedule.token;
  U256 spent = schedule.traffic == Traffic::swap ? kSwapAmount : 1;
  if (schedule.traffic == Traffic::transfer) {
    token.reset();
    U256 gas_cost = schedule.fee;
    if (!multiply_by(gas_cost, kCoinTransferGas) || !add_to(spent, gas_cost))
      return fail(Code::bad_config, "the gas price is too high");
  }
  auto balances = TRY(predict_pool_balances(client, schedule));
  const std::size_t samples = std::min(kSampledTransactionsMax, schedule.targets.size());
  for (std::size_t sample = 0; sample < samples; ++sample) {
    const std::size_t i = sample * schedule.targets.size() / samples;
    Balance from = TRY(read_balance(client, token, derive_sender(schedule.token, schedule.first_sender + i).address));
    if (!subtract_from(from.amount, spent))
      return fail(Code::bad_config, "sender {} is not funded", to_hex0x(from.owner));
    balances.push_back(from);
    if (schedule.traffic == Traffic::swap) continue;
    Balance to = TRY(read_balance(client, token, account_address(schedule.targets[i])));
    if (to.amount.is_zero() || !add_to(to.amount, count_transactions_to(schedule, schedule.targets[i])))
      return fail(Code::bad_config, "account {} does not have the expected initial balance", to_hex0x(to.owner));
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

Result<void> verify_load(const LoadPlan& plan, BlockNumber first, const std::vector<Balance>& balances) {
  BlockNumber last = 0;
  for (const net::ServerUrl& url : plan.urls) last = std::max(last, TRY(sdk::Web3Client(url).block_number()));
  for (const net::ServerUrl& url : plan.urls) {
    TRY(wait_for_block(url, last));
    sdk::Web3Client client(url);
    if (url == plan.urls.front()) TRY(verify_receipts(client, plan.transactions, first, last));
    TRY(verify_balances(client, balances));
  }
  return {};
}

}  // namespace

Result<PopulationReport> run_population_load(Traffic traffic, PopulationRequest population, LoadRequest load) {
  const Way way = choose_transport(load.urls, Way::web_socket);
  // Wrong pids and URLs are reported before the preparation, which can take minutes.
  for (const int pid : load.pids) TRY(process_cpu_us(pid));
  for (const net::ServerUrl& url : load.urls) TRY(sdk::Web3Client(url).block_number());
  population.senders = load.count;
  const PopulationStatus status = TRY(prepare_population(load.urls.front(), population));

  report_progress(load.on_progress, {"preparing transactions"});
  sdk::Web3Client client(load.urls.front());
  const BlockNumber reserved_in = TRY(reserve_senders(client, status, load.count));
  for (const net::ServerUrl& url : load.urls) TRY(wait_for_block(url, reserved_in));
  Schedule schedule{.traffic = traffic, .token = status.token, .first_sender = status.next_sender};
  schedule.targets = choose_targets(traffic, population.accounts, load.count, status.next_sender);
  if (traffic == Traffic::swap) schedule.pools = TRY(read_pools(client, status.token));
  schedule.chain_id = TRY(client.chain_id());
  schedule.fee = TRY(client.gas_price());
  const auto balances = TRY(predict_balances(client, schedule));

  // At a fixed rate each request waits for its receipt, because polling for blocks would distort the nodes' CPU time.
  const bool waits = load.rate > 0 && load.batch == 1;
  const LoadPlan plan{
      .urls = load.urls,
      .transactions = sign_schedule(schedule, waits ? "eth_sendRawTransactionSync" : "eth_sendRawTransaction"),
      .rate = load.rate,
      .answers_are_receipts = waits,
      .way = way,
      .batch = load.batch,
      .on_progress = load.on_progress};
  PopulationReport report = TRY(measure_load(plan, load.pids, population.notify));
  report_progress(load.on_progress, {"verifying"});
  TRY(verify_load(plan, reserved_in + 1, balances));
  report.description = describe_traffic(traffic, population.accounts);
  report.population = status;
  report.population.next_sender += load.count;
  report.verified_receipts = plan.transactions.size();
  report.verified_balances = balances.size();
  return report;
}

}  // namespace hanse::bench
