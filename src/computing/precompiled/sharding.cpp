// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sharding tells FISCO BCOS which contracts to run beside each other. The executor finds that out by itself: here the
// names are kept and answered, as folders under /shards with a link for each contract.
#include "base/hex.hpp"
#include "computing/precompiled/governance/committee.hpp"
#include "computing/precompiled/tables/files.hpp"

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
  const auto weight = governor_weight(call, call.callee.from);
  if (!weight) return pass(weight);
  return *weight == 0 ? fail(Code::refused, "only a governor names shards in this group") : Result<void>();
}

// "/shards/NAME"; none: it can be no folder.
std::optional<std::string> path_of(std::string_view shard) {
  if (shard.empty() || shard.contains('/')) return std::nullopt;
  return canonical_path(fmt::format("{}{}", kShards, shard));
}

Result<std::string> shard_of(Call& call, const Address& contract) {
  const auto row = call.row(kRows, contract);
  if (!row) return pass(row);
  return *row ? std::string(as_text(**row)) : std::string();
}

Result<void> make_shard(Call& call) {
  if (const auto checked = check_change(call); !checked) return checked;
  const auto name = call.arguments.text();
  if (!name) return pass(name);
  const auto path = path_of(*name);
  if (!path) return fail(Code::refused, "makeShard: \"{}\" is no name of a shard", *name);
  const auto there = file_at(call, *path);
  if (!there) return pass(there);
  if (*there) return fail(Code::refused, "ShardPrecompiled BFS makeDir error: shard '{}' has already exists", *name);
  const auto added = add_file(call, *path, {});
  return added ? answer(call, 0) : pass(added);
}

Result<void> link_shard(Call& call) {
  if (const auto checked = check_change(call); !checked) return checked;
  const auto name = call.arguments.text(), text = call.arguments.text();
  if (!name || !text) return pass(name ? text : name);
  const auto path = path_of(*name);
  if (!path) return fail(Code::refused, "linkShard: \"{}\" is no name of a shard", *name);
  const auto address = fixed_from_hex<Address::kSize>(*text);
  if (!address) return fail(Code::refused, "linkShard: invalid contract address: {}", *text);
  const auto account = call.account(*address);
  if (!account) return pass(account);
  if ((*account)->code_hash.is_zero()) return fail(Code::refused, "linkShard: there is no contract at {}", *text);
  const auto before = shard_of(call, *address);
  if (!before) return pass(before);
  if (!before->empty()) return fail(Code::refused, "linkShard: contract has already belongs to a shard: {}", *before);
  const auto added = add_file(call, fmt::format("{}/{}", *path, to_hex(*address)), File{FileType::link, *address, {}});
  if (!added) return pass(added);
  if (const auto stored = call.set_row(kRows, *address, to_bytes(*name)); !stored) return stored;
  return answer(call, 0);
}

Result<void> get_contract_shard(Call& call) {
  if (const auto checked = check_call(call); !checked) return checked;
  const auto text = call.arguments.text();
  if (!text) return pass(text);
  const auto address = fixed_from_hex<Address::kSize>(*text);
  if (!address) return fail(Code::refused, "getContractShard: invalid contract address: {}", *text);
  const auto shard = shard_of(call, *address);
  if (!shard) return pass(shard);
  call.results = abi::encode({U256(), std::string_view(*shard)});
  return {};
}

constexpr Function kFunctions[] = {
    {"makeShard(string)", 0, make_shard},
    {"linkShard(string,string)", 0, link_shard},
    {"getContractShard(string)", 0, get_contract_shard},
};

}  // namespace

Contract sharding() { return {built_in(0x1010), kFunctions, Feature::system_contracts, built_in(0x100e)}; }

}  // namespace hanse::precompiled
