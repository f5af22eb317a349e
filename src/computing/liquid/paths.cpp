// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/liquid/paths.hpp"

#include "base/hex.hpp"
#include "computing/precompiled/tables/call_targets.hpp"
#include "protocol/contract_path.hpp"
#include "storage/state/wasm_rows.hpp"

namespace hanse::liquid {
namespace {

using precompiled::Call;
using precompiled::File;

// FISCO BCOS has these names too. They are not in kSystemContracts, which determines the listing of /sys.
constexpr SystemContract kPrivacyContracts[] = {{"paillier", built_in(0x5003)},
                                                {"group_sig", built_in(0x5004)},
                                                {"ring_sig", built_in(0x5005)},
                                                {"discrete_zkp", built_in(0x5100)}};

std::optional<Address> resolve_system_path(const GroupConfig& config, std::string_view path) {
  if (config.features.has(Feature::privacy_contracts))
    for (const SystemContract& contract : kPrivacyContracts)
      if (contract.name == path.substr(kSystemFolder.size())) return contract.address;
  return system_contract(path);
}

}  // namespace

Result<std::optional<Address>> resolve_path(const GroupConfig& config, std::string_view path, state::Journal& journal) {
  const auto canonical = canonical_contract_path(path);
  if (!canonical) return std::nullopt;
  if (canonical->starts_with(kSystemFolder)) return resolve_system_path(config, *canonical);
  return precompiled::call_target(journal, *canonical);
}

Result<std::optional<Address>> resolve_name(Call& call, std::string_view name) {
  if (name.size() > kContractPathSizeMax) return std::nullopt;
  TRY(call.charge(name.size()));
  const auto path = canonical_contract_path(name);
  if (!path) {
    const auto address = fixed_from_hex<Address::kSize>(name);
    return address ? std::optional(*address) : std::nullopt;
  }
  if (path->starts_with(kSystemFolder)) return resolve_system_path(call.config, *path);
  return precompiled::call_target(call, *path);
}

Result<std::string> name_of(Call& call, const Address& account) {
  const auto path = TRY(call.row(state::kContractPathTable, account));
  return path ? std::string(as_text(*path)) : to_hex(account);
}

Result<bool> add_contract_path(Call& call, std::string_view path, const Address& contract) {
  const auto canonical = canonical_contract_path(path);
  if (!canonical || !canonical->starts_with(kAppsDirectory))
    return fail(Code::bad_request, "a contract must be deployed at a path below /apps");
  if (TRY(precompiled::file_at(call, *canonical))) return false;
  const File file{.type = precompiled::FileType::contract, .address = contract};
  if (!TRY(precompiled::add_file(call, *canonical, file))) return false;
  TRY(precompiled::add_call_target(call, *canonical, file));
  TRY(call.set_row(state::kContractPathTable, contract, to_bytes(*canonical)));
  return true;
}

Result<std::string> abi_of_link(Call& call, std::string_view name, const Address& contract) {
  const auto path = canonical_contract_path(name);
  if (!path) return std::string();
  const auto target = TRY(precompiled::call_target(call, *path));
  if (target != contract) return std::string();
  return precompiled::call_target_abi(call, *path);
}

}  // namespace hanse::liquid
