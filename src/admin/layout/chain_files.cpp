// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/layout/chain_files.hpp"

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <ranges>

#include "admin/layout/chain_config.hpp"
#include "base/hex.hpp"
#include "crypto/tokens.hpp"
#include "node/config/paths.hpp"
#include "protocol/chain_name.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

// Also of "./chain/", which ends with no name.
fs::path whole_path(const std::string& folder) {
  std::error_code failed;
  const fs::path path = fs::absolute(folder, failed).lexically_normal();
  return path.has_filename() ? path : path.parent_path();
}

}  // namespace

Result<GroupPlan> parse_group(std::string_view text, Suite otherwise) {
  const std::size_t colon = text.find(':');
  GroupPlan group{std::string(text.substr(0, colon)), otherwise};
  if (colon == text.npos) return group;
  const std::string_view suite = text.substr(colon + 1);
  if (suite != "sm" && suite != "standard")
    return fail(Code::bad_config, "--group {}: the suite must be standard or sm", text);
  group.suite = suite == "sm" ? Suite::sm : Suite::standard;
  return group;
}

void number_default_ids(ChainPlan& plan) {
  if (!plan.fisco2_rules) return;
  const GroupConfig defaults;
  if (plan.chain_id == defaults.chain_id)
    plan.chain_id = plan.is_test_chain() ? "1" : std::to_string(web3_chain_id_for(random_token(), ""));
  for (GroupPlan& group : plan.groups)
    if (group.id == defaults.group_id) group.id = "1";
}

void assign_chain_ids(ChainPlan& plan, std::string_view founding) {
  const std::string digest = to_hex(sha256(as_bytes(founding))).substr(0, kChainDigestDigits);
  if (plan.web3_chain_id == 0)
    plan.web3_chain_id = plan.is_test_chain() ? GroupConfig().web3_chain_id : web3_chain_id_for(digest, "");
  if (plan.chain_id == kDefaultChainName && !plan.is_test_chain()) plan.chain_id += "-" + digest;
}

void assign_random_chain_ids(ChainPlan& plan) { assign_chain_ids(plan, random_token()); }

// The ID is hashed because organisations do not know all of each other's groups.
std::uint64_t web3_chain_id_for(const std::string& chain, const std::string& group_id) {
  constexpr std::uint64_t kFirst = 1'000'000'000;
  return kFirst + (read_be<std::uint64_t>(sha256(as_bytes(chain + "/" + group_id)).bytes.data()) % kFirst);
}

bool has_web3(const ChainPlan& plan) {
  return std::ranges::any_of(plan.groups, [](const GroupPlan& group) { return group.suite == Suite::standard; });
}

std::size_t index_of(const std::string& node_folder) {
  const std::string name = folder_name(node_folder), start = node_name(0).substr(0, node_name(0).size() - 1);
  std::size_t index = 0;
  if (name.starts_with(start)) std::from_chars(name.data() + start.size(), name.data() + name.size(), index);
  return index;
}

std::string folder_name(const std::string& folder) { return whole_path(folder).filename().string(); }

Result<std::vector<std::string>> chain_nodes(const std::string& chain_folder) {
  std::error_code failed;
  const fs::path root = whole_path(chain_folder);
  std::map<std::size_t, std::string> found;
  for (const auto& entry : fs::directory_iterator(root, failed)) {
    const std::string folder = entry.path().string();
    std::error_code ignored;
    if (entry.is_directory(ignored) && folder_name(folder) == node_name(index_of(folder)))
      found.emplace(index_of(folder), folder);
  }
  if (failed) return fail(Code::io, "cannot open {}: {}", chain_folder, failed.message());
  if (found.empty() && fs::exists(root / "config.ini", failed))
    return fail(Code::io, "{} is a node directory, but this command needs a chain directory", chain_folder);
  if (found.empty() && fs::exists(root / "deploy.ini", failed))
    return fail(Code::io,
                "{} is a deployment's directory, and this command does not reach its hosts. `hanse deploy apply` "
                "changes their files and renews their certificates; see docs/operate/deploy.md#run-commands",
                chain_folder);
  if (found.empty()) return fail(Code::io, "no node found in {}: expected config.ini or node0", chain_folder);
  const auto folders = std::views::values(found);
  return std::vector<std::string>(folders.begin(), folders.end());
}

Result<std::vector<std::string>> node_folders(const std::string& folder) {
  const fs::path path = whole_path(folder);
  return node::path_exists(path / "config.ini") ? std::vector{path.string()} : chain_nodes(folder);
}

}  // namespace hanse::admin
