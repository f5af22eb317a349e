// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sharding tells FISCO BCOS which contracts to run beside each other. The executor finds that out by itself: here the
// names are kept and answered, as folders under /shards with a link for each contract.
#include "base/hex.hpp"
#include "computing/precompiled/governance/committee.hpp"
#include "computing/precompiled/tables/call_targets.hpp"

namespace hanse::precompiled {
namespace {

constexpr std::string_view kShards = "/shards/";
constexpr std::string_view kRows = "shards";  // names, by the contract's address

// The original takes a transaction of an account, and from contracts only what changes nothing.
Result<void> check_call(const Call& call) {
  if (!call.config.features.has(Feature::sharding))
    return fail(Code::not_supported, "Call address error. feature_sharding is off");
  if (call.callee.depth > 0 && !call.callee.is_static)
    return fail(Code::refused, "ShardPrecompiled call: request should only call from SDK");
  return {};
}

Result<void> check_change(Call& call) {
  if (const auto checked = check_call(call); !checked || !is_governed(call.config)) return checked;
  const auto weight = TRY(governor_weight(call, call.callee.from));
  return weight == 0 ? fail(Code::refused, "only a governor can create or link shards in this group") : Result<void>();
}

// "/shards/NAME"; none: it can be no folder.
std::optional<std::string> path_of(std::string_view shard) {
  if (shard.empty() || shard.contains('/')) return std::nullopt;
  return canonical_path(fmt::format("{}{}", kShards, shard));
}

Result<std::string> shard_of(Call& call, const Address& contract) {
  const auto row = TRY(call.row(kRows, contract));
  return row ? std::string(as_text(*row)) : std::string();
}

Result<void> make_shard(Call& call) {
  TRY(check_change(call));
  const auto name = TRY(call.arguments.text());
  const auto path = path_of(name);
  if (!path) return fail(Code::refused, "makeShard: \"{}\" is not a valid shard name", name);
  const auto there = TRY(file_at(call, *path));
  if (there) return fail(Code::refused, "ShardPrecompiled BFS makeDir error: shard '{}' has already exists", name);
  TRY(add_file(call, *path, {}));
  return answer(call, 0);
}

Result<void> link_shard(Call& call) {
  TRY(check_change(call));
  const auto name = call.arguments.text(), text = call.arguments.text();
  if (!name || !text) return pass(name ? text : name);
  const auto path = path_of(*name);
  if (!path) return fail(Code::refused, "linkShard: \"{}\" is not a valid shard name", *name);
  const auto address = fixed_from_hex<Address::kSize>(TRY(resolve_target(call, *text)));
  if (!address) return fail(Code::refused, "linkShard: invalid contract address: {}", *text);
  const auto account = TRY(call.account(*address));
  if (account->code_hash.is_zero()) return fail(Code::refused, "linkShard: there is no contract at {}", *text);
  const auto before = TRY(shard_of(call, *address));
  if (!before.empty()) return fail(Code::refused, "linkShard: contract has already belongs to a shard: {}", before);
  TRY(add_file(call, fmt::format("{}/{}", *path, to_hex(*address)), File{FileType::link, *address, {}}));
  TRY(call.set_row(kRows, *address, to_bytes(*name)));
  return answer(call, 0);
}

Result<void> get_contract_shard(Call& call) {
  TRY(check_call(call));
  const auto text = TRY(call.arguments.text());
  const auto address = fixed_from_hex<Address::kSize>(TRY(resolve_target(call, text)));
  if (!address) return fail(Code::refused, "getContractShard: invalid contract address: {}", text);
  const auto shard = TRY(shard_of(call, *address));
  return set_results(call, {U256(), std::string_view(shard)});
}

constexpr Function kShardingFunctions[] = {
    {"makeShard(string)", 0, make_shard},
    {"linkShard(string,string)", 0, link_shard},
    {"getContractShard(string)", 0, get_contract_shard},
};

}  // namespace

Contract sharding() { return {built_in(0x1010), kShardingFunctions, Feature::system_contracts, built_in(0x100e)}; }

}  // namespace hanse::precompiled
