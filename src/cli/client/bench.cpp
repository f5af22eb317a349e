// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse bench: how much a running chain takes, and how fast.
#include <unistd.h>

#include <iostream>
#include <nlohmann/json.hpp>

#include "admin/layout/site_folder.hpp"
#include "cli/client/rpc_options.hpp"
#include "cli/command.hpp"
#include "cli/progress/progress_bar.hpp"
#include "client/bench/bench_run.hpp"
#include "client/bench/population/run.hpp"
#include "crypto/speed.hpp"

namespace hanse::cli {
namespace {

using bench::LoadReport;
using bench::LoadRequest;
using bench::Workload;

constexpr std::size_t kTransactionsMax = 1'000'000;   // they are signed into memory, about 600 bytes each
constexpr std::size_t kRawTransactionsMax = 20'000'000;  // `bench run` keeps about 270 bytes of each
constexpr std::uint64_t kReceiversMax = 10'000'000;
constexpr std::uint64_t kAccountsMax = 100'000'000;
constexpr std::size_t kBatchMax = 1'000;

nlohmann::ordered_json report_json(const LoadReport& report) {
  nlohmann::ordered_json json{{"committed", report.committed},
                              {"seconds", report.seconds},
                              {"tps", static_cast<double>(report.committed) / report.seconds},
                              {"latency_ms", {{"mean", report.latency_ms_mean}, {"p50", report.latency_ms_p50}, {"p99", report.latency_ms_p99}}}};
  json["latency_ms"]["max"] = report.latency_ms_max;
  json["longest_pause_ms"] = report.longest_pause_ms;
  if (report.refused > 0) json["refused"] = report.refused;
  if (report.rate_limited > 0) json["rate_limited"] = report.rate_limited;
  json["cpu_us_per_tx"] = report.cpu_us_per_tx ? nlohmann::ordered_json(*report.cpu_us_per_tx) : nullptr;
  json["generator_cpu_us_per_tx"] = report.generator_cpu_us_per_tx;
  return json;
}

std::string report_text(const LoadReport& report) {
  std::string text =
      fmt::format("committed   {} in {:.2f} s, {:.0f} tx/s\nlatency     p50 {:.1f} ms, p99 {:.1f} ms, max {:.1f} ms\n",
                  report.committed, report.seconds, static_cast<double>(report.committed) / report.seconds,
                  report.latency_ms_p50, report.latency_ms_p99, report.latency_ms_max);
  text += fmt::format("pause       {:.1f} ms, the longest wait for the next commit\n", report.longest_pause_ms);
  if (report.refused > 0) text += fmt::format("rejected    {}\n", report.refused);
  if (report.rate_limited > 0)
    text += fmt::format("throttled   {} requests hit a node's rate limit, so these figures do not measure the chain\n",
                        report.rate_limited);
  if (report.cpu_us_per_tx) text += fmt::format("CPU         {:.0f} µs per transaction, all processes\n", *report.cpu_us_per_tx);
  return text;
}

Result<Answer> bench_crypto(double seconds, Format format) {
  ProgressBar bar(format);
  Answer answer{fmt::format("SIMD: {}\n{:<24} {:>10} {:>12} {:>7}\n", name_of_lanes(), "ns per operation", "SIMD",
                            "library", "ratio")};
  nlohmann::ordered_json json{{"lanes", name_of_lanes()}, {"operations", nlohmann::ordered_json::array()}};
  for (const Speed& one : measure_crypto(seconds, bar.on_progress())) {
    const double ratio = one.one_by_one_ns / one.by_lanes_ns;
    answer.text += fmt::format("{:<24} {:>10.0f} {:>12.0f} {:>7.2f}\n", one.operation, one.by_lanes_ns, one.one_by_one_ns, ratio);
    json["operations"].push_back({{"operation", one.operation}, {"by_lanes_ns", one.by_lanes_ns}, {"one_by_one_ns", one.one_by_one_ns}, {"ratio", ratio}});
  }
  answer.json = json.dump();
  return answer;
}

Answer render_load(const LoadReport& report) { return {report_text(report), report_json(report).dump()}; }

std::string population_text(const bench::PopulationStatus& status) {
  return fmt::format(
      "state       {} accounts and {} senders, each with a coin balance and a token balance (two state entries)\n",
      status.accounts, status.senders);
}

nlohmann::ordered_json population_json(const bench::PopulationStatus& status) {
  return {{"token", to_hex0x(status.token)},
          {"accounts", status.accounts},
          {"senders", status.senders},
          {"unused_senders", status.senders - status.next_sender}};
}

Answer render_population(const bench::PopulationStatus& status) {
  return {population_text(status) + fmt::format("token       {}\n", to_hex0x(status.token)),
          population_json(status).dump()};
}

Answer render_run(const bench::PopulationReport& report) {
  const std::string senders = report.distinct_senders < report.load.committed
                                  ? fmt::format("{} senders take turns", report.distinct_senders)
                                  : "each transaction has a new sender";
  std::string text = fmt::format("workload    {}; {}\n", report.description, senders);
  text += population_text(report.population) + report_text(report.load);
  auto json = report_json(report.load);
  json["distinct_senders"] = report.distinct_senders;
  json["population"] = population_json(report.population);
  if (const auto& usage = report.usage) {
    const auto count = static_cast<double>(report.load.committed);
    if (usage->written_bytes) {
      text += fmt::format(
          "disk        {:.0f} bytes per transaction, all processes, including flushes and compactions so far\n",
          *usage->written_bytes / count);
      json["written_bytes_per_tx"] = *usage->written_bytes / count;
    }
    text += fmt::format("network     {:.0f} bytes per transaction, sent on all interfaces by any process\n",
                        usage->network_bytes / count);
    text += fmt::format("memory      {:.0f} MiB, peak RSS of the largest process\n", usage->peak_rss_mib);
    json["network_bytes_per_tx"] = usage->network_bytes / count;
    json["peak_rss_mib"] = usage->peak_rss_mib;
    for (const auto& [name, us] : usage->thread_cpu_us) json["thread_cpu_us_per_tx"][name] = us / count;
  }
  text += fmt::format("verified    {} receipts, and {} sampled balances on each node\n", report.verified_receipts,
                      report.verified_balances);
  json["verified"] = {{"receipts", report.verified_receipts}, {"balances", report.verified_balances}};
  return {text, json.dump()};
}

struct LoadOptions : LoadRequest {
  std::vector<std::string> url_texts{"http://127.0.0.1:8545"};
  net::ClientCredentials credentials;

  LoadRequest request(ProgressBar& bar) const {
    LoadRequest load = *this;
    load.pids = admin::with_services(pids);
    load.on_progress = bar.on_progress();
    for (const std::string& url : url_texts) load.urls.push_back(net::with_environment({url, credentials}));
    return load;
  }
};

void add_load_options(Command& app, LoadOptions& options, std::size_t count_max = kTransactionsMax) {
  app.add_option("--rpc", options.url_texts, "node URLs, used round-robin; ws:// or wss:// selects WebSocket")
      ->delimiter(',')
      ->capture_default_str();
  add_credential_options(app, options.credentials);
  app.add_option("--txs", options.count, "number of transactions; all are signed before timing starts")
      ->check(Range(std::size_t{1}, count_max))
      ->capture_default_str();
  app.add_option("--rate", options.rate, "transactions per second (default: as fast as the chain can commit them)")
      ->check(Range(0.1, 1e6));
  app.add_option("--pids", options.pids,
                 "process IDs of the nodes, used to report the CPU time of the nodes and their services")
      ->delimiter(',');
}

void add_batch_option(Command& app, LoadRequest& options) {
  app.add_option("--batch", options.batch, "transactions per request")
      ->check(Range(std::size_t{1}, kBatchMax))
      ->capture_default_str();
}

// Returns false if standard input is not a terminal.
bool confirm_on_terminal() {
  if (::isatty(STDIN_FILENO) == 0) return false;
  std::fputs("Continue? [y/N] ", stderr);
  std::string line;
  std::getline(std::cin, line);
  return line.starts_with('y') || line.starts_with('Y');
}

void add_accounts_option(Command& app, bench::PopulationRequest& request) {
  const Option* accounts = app.add_option("--accounts", request.accounts,
                                          "number of accounts; missing accounts are added to the chain permanently; "
                                          "setting this option skips the confirmation prompt")
                               ->check(Range(std::uint64_t{1}, kAccountsMax))
                               ->capture_default_str();
  request.confirm = [accounts] { return accounts->count() > 0 || confirm_on_terminal(); };
}

bench::PopulationRequest with_progress_bar(bench::PopulationRequest request, ProgressBar& bar) {
  request.notify = bar.notify();
  request.on_progress = bar.on_progress();
  return request;
}

void add_bench_run(Commands& commands, Command& noun) {
  struct Options {
    LoadOptions load;
    bench::PopulationRequest population;
    bench::TrafficRequest traffic;
    std::string workload = "erc20";
  };
  const auto options = std::make_shared<Options>();
  const auto action = [options](Format format) -> Result<Answer> {
    ProgressBar bar(format);
    bench::TrafficRequest traffic = options->traffic;
    traffic.kind = TRY(bench::parse_traffic(options->workload));
    return render_with(render_run, bench::run_population_load(traffic, with_progress_bar(options->population, bar),
                                                              options->load.request(bar)));
  };
  Command& app = commands.add(noun, "run",
                              "benchmark a test chain with a million accounts and a different sender for each "
                              "transaction (the default subcommand)",
                              "hanse bench run --rpc http://127.0.0.1:8545 --accounts 1000000 --txs 20000", action);
  app.add_option("--workload", options->workload,
                 "erc20 sends tokens to random accounts; transfer sends coins to random accounts; zipf sends tokens to "
                 "Zipf-distributed accounts; swap trades tokens in four pools")
      ->one_of({"erc20", "transfer", "zipf", "swap"})
      ->capture_default_str();
  add_accounts_option(app, options->population);
  add_load_options(app, options->load, kRawTransactionsMax);
  add_batch_option(app, options->load);
  app.add_option("--seconds", options->traffic.seconds_max, "stop sending after this time, even if transactions remain")
      ->check(Range(0.01, 86'400.0));
  app.add_option("--senders", options->traffic.senders_max,
                 "maximum number of senders, which then take turns (default: one for each transaction)")
      ->check(Range(std::uint64_t{1}, kAccountsMax));
  app.add_flag("--skip-receipts", options->traffic.skips_receipts,
               "verify only the sampled balances, which saves time after a long run");
  app.get_option("--pids")->description(
      "process IDs of the nodes, used to report CPU time, disk writes, network traffic and memory");
}

void add_bench_prepare(Commands& commands, Command& noun) {
  struct Options {
    net::ServerUrl url = "http://127.0.0.1:8545";
    bench::PopulationRequest population;
  };
  const auto options = std::make_shared<Options>();
  const auto action = [options](Format format) {
    ProgressBar bar(format);
    return render_with(render_population, bench::prepare_population(net::with_environment(options->url),
                                                                    with_progress_bar(options->population, bar)));
  };
  Command& app = commands.add(noun, "prepare", "create the accounts and senders for `hanse bench run` in advance",
                              "hanse bench prepare --accounts 1000000 --senders 100000", action);
  app.add_option("--rpc", options->url.text, "node URL")->capture_default_str();
  add_credential_options(app, options->url.credentials);
  add_accounts_option(app, options->population);
  app.add_option("--senders", options->population.senders,
                 "number of unused sender accounts to prepare; a run uses one per transaction")
      ->check(Range(std::uint64_t{0}, kAccountsMax))
      ->capture_default_str();
}

}  // namespace

void add_bench(Commands& commands) {
  Command& noun = commands.noun("bench", "benchmark a running chain or this CPU");
  add_bench_run(commands, noun);
  add_bench_prepare(commands, noun);
  // What every load has; answers the options to which a verb adds its own.
  const auto add = [&](const char* verb, const char* description, const char* urls, auto action) {
    const auto options = std::make_shared<LoadOptions>();
    options->url_texts = {urls};
    Command& app =
        commands.add(noun, verb, description, fmt::format("hanse bench {} --rpc {} --txs 20000 -o json", verb, urls),
                     [action, options](Format format) {
                       ProgressBar bar(format);
                       return render_with(render_load, action(options->request(bar)));
                     });
    add_load_options(app, *options);
    return std::pair<Command*, std::shared_ptr<LoadOptions>>(&app, options);
  };
  const auto add_web3 = [&](Workload workload, const char* verb, const char* description) {
    const auto [app, options] = add(verb, description, "http://127.0.0.1:8545", [workload](const LoadRequest& given) {
      return bench::bench_web3(workload, given);
    });
    app->add_option("--receivers", options->receivers.count, "number of recipient accounts")
        ->check(Range(std::uint64_t{1}, kReceiversMax))
        ->capture_default_str();
    add_batch_option(*app, *options);
    app->add_option("--first-receiver", options->receivers.first,
                    "index of the first recipient, to skip accounts used by earlier runs")
        ->check(Range(std::uint64_t{0}, kReceiversMax * kReceiversMax));
    if (workload == Workload::erc20)
      app->add_option("--token", options->token,
                      "address of a token held by the first test account (default: deploy a new token)");
  };
  add_web3(Workload::transfer, "transfer", "send 1-wei transfers from 16 senders (the best case)");
  add_web3(Workload::erc20, "erc20", "send ERC-20 token transfers from 16 senders (the best case)");
  add_web3(Workload::precompiled, "precompiled", "send transfers through the built-in DagTransfer contract");
  add_web3(Workload::flood, "flood", "send one transaction from each of many unfunded accounts, and count rejections");
  const auto [native, options] = add("native", "call DagTransfer through the FISCO BCOS API, with either crypto suite",
                                     "http://127.0.0.1:20200", bench::bench_native);
  native->add_option("--group", options->group, "group ID")->capture_default_str();

  const auto seconds = std::make_shared<double>(1);
  Command& crypto =
      commands.add(noun, "crypto", "measure signature and hash speed on this CPU, with and without SIMD",
                   "hanse bench crypto -o json", [seconds](Format format) { return bench_crypto(*seconds, format); });
  crypto.add_option("--seconds", *seconds, "time to spend measuring each operation, in seconds")
      ->check(Range(0.01, 60.0))
      ->capture_default_str();
}

}  // namespace hanse::cli
