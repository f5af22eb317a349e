// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/bench/bench_run.hpp"

#include "base/lower_case.hpp"

namespace hanse::bench {

Way choose_transport(const std::vector<net::ServerUrl>& urls, Way of_sockets) {
  const auto is_socket = [](const net::ServerUrl& url) {
    const std::string text = in_lower_case(url.text);
    return text.starts_with("ws://") || text.starts_with("wss://");
  };
  return std::ranges::all_of(urls, is_socket) ? of_sockets : Way::http;
}

Result<LoadReport> bench_web3(Workload workload, const LoadRequest& options) {
  const Way way = choose_transport(options.urls, Way::web_socket);
  // At a fixed rate each request waits for its receipt, because polling for blocks would add load to the nodes and
  // distort their CPU time.
  const bool is_flood = workload == Workload::flood, waits = options.rate > 0 && !is_flood && options.batch == 1;
  std::optional<Address> token;
  if (!options.token.empty()) {
    const auto address = fixed_from_hex<Address::kSize>(options.token);
    if (!address) return fail(Code::bad_request, "--token: {}", address.error().text);
    token = *address;
  }
  report_progress(options.on_progress, {"preparing transactions"});
  auto transactions = TRY(prepare_load(workload, options.receivers, token, options.urls, options.count,
                                       waits ? "eth_sendRawTransactionSync" : "eth_sendRawTransaction"));
  return run_load({options.urls, std::move(transactions), options.rate, options.pids, is_flood, waits, way,
                   options.batch, options.on_progress});
}

Result<LoadReport> bench_native(const LoadRequest& options) {
  const Way way = choose_transport(options.urls, Way::wire_messages);
  report_progress(options.on_progress, {"preparing transactions"});
  auto transactions = TRY(prepare_native_load(options.group, options.urls, options.count));
  return run_load({.urls = options.urls,
                   .transactions = std::move(transactions),
                   .rate = options.rate,
                   .pids = options.pids,
                   .answers_are_receipts = true,
                   .way = way,
                   .on_progress = options.on_progress});
}

}  // namespace hanse::bench
