// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/process/stale_node.hpp"

#include "access/sdk/client.hpp"
#include "admin/layout/chain_files.hpp"
#include "admin/process/node_client.hpp"
#include "admin/process/node_pair.hpp"
#include "admin/process/node_problems.hpp"
#include "base/hex.hpp"
#include "os/poll_until.hpp"

namespace hanse::admin {
namespace {

constexpr std::uint32_t kMeetsPeersWithinMs = 10'000;
constexpr std::string_view kStaleText = "the node is stale, so the group may have later blocks";

Verdict omitting(const std::string& subject, const Result<void>& current) {
  Verdict verdict;
  if (!current) verdict.omit(fmt::format("{}: {}", subject, current.error().text));
  return verdict;
}

Result<void> query_latest_block(const net::ServerUrl& url, const std::string& group_id) {
  if (!answers(url, group_id)) return fail(Code::unreachable, "the node does not respond for this group");
  sdk::JsonRpcClient rpc(url, kMeetsPeersWithinMs);
  const auto code = rpc.call("getCode", fmt::format(R"(["{}","","{}"])", group_id, to_hex0x(Address())));
  if (code) return {};
  if (code.error().rpc_code == std::to_underlying(Code::not_current)) return fail(Code::not_current, "{}", kStaleText);
  return fail(code.error(), "cannot tell whether the node is current: {}", code.error().text);
}

// The monitoring port needs no credential, and describes this very node even if its RPC service has several. A node
// that reports no obstacle there is current.
Result<void> query_local_node(const LocalNode& node, const std::string& group_id) {
  if (!is_node_running(node)) return fail(Code::unreachable, "the node is not running");
  const auto problems = ask_problems(active_member(node).config.rpc);
  const auto is_obstacle = [&](const NodeProblem& one) { return one.group == group_id && prevents_readiness(one); };
  if (problems && std::ranges::none_of(*problems, is_obstacle)) return {};
  if (const auto url = native_url(node.config)) return query_latest_block(*url, group_id);
  return fail(Code::unreachable, "cannot tell whether the node is current, because it has no native port here");
}

Result<void> query_local_channel(const std::string& folder, const std::string& channel_id) {
  const LocalNode node = active_member(TRY(load_node(folder)));
  const auto page = TRY(get_monitoring_page(node.config.rpc, "/readyz?channel=" + channel_id));
  if (page.status == 200) return {};
  return fail(Code::not_current, "the node may be stale: {}", page.body.substr(0, page.body.find('\n')));
}

}  // namespace

Verdict check_is_current(const net::ServerUrl& native_url, const std::string& group_id) {
  return omitting(group_id, query_latest_block(native_url, group_id));
}

Verdict check_is_current(const LocalNode& node, const std::string& group_id) {
  return omitting(fmt::format("{} {}", node.name, group_id), query_local_node(node, group_id));
}

Verdict check_channel_is_current(const std::string& folder, const std::string& channel_id) {
  constexpr std::chrono::seconds kCatchesUpWithin{3};
  Result<void> current;
  const auto is_decided = [&] {
    current = query_local_channel(folder, channel_id);
    return current || current.error().code != Code::not_current;
  };
  poll_until(kCatchesUpWithin, is_decided, std::chrono::milliseconds(100));
  return omitting(fmt::format("{} {}", folder_name(folder), channel_id), current);
}

}  // namespace hanse::admin
