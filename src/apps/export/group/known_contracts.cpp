// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/group/known_contracts.hpp"

#include <map>
#include <set>

#include "apps/export/group/export_client.hpp"
#include "base/hex.hpp"
#include "base/lower_case.hpp"

namespace hanse::exporter {
namespace {

constexpr std::size_t kKnownAbiBytesMax = 64U << 20;
constexpr std::size_t kKnownNameSizeMax = 24;  // leaves space for the event's name in a table name

struct Deployment {
  const std::string* abi = nullptr;
  std::string name;
  std::optional<BlockNumber> first_block;
};

// Converts /apps/Token/1.0 to token_1_0.
std::string contract_name_of(std::string_view path) {
  constexpr std::string_view kApps = "/apps/";
  if (!path.starts_with(kApps)) return {};
  std::string name = in_lower_case(path.substr(kApps.size()));
  const auto is_letter = [](char c) { return c >= 'a' && c <= 'z'; };
  for (char& c : name)
    if (!is_letter(c) && (c < '0' || c > '9')) c = '_';
  if (name.empty() || !is_letter(name.front())) name = fmt::format("contract_{}", name);
  return name.substr(0, kKnownNameSizeMax);
}

std::unexpected<Error> too_many_abis() {
  return fail(Code::too_large, "the chain has more than {} MiB of ABIs; pass the ABI files that you need instead",
              kKnownAbiBytesMax >> 20);
}

// The results point into `abis`. An address with several paths gets the first.
Result<std::map<Address, Deployment>> fetch_deployments(ExportClient& client, std::set<std::string>& abis) {
  std::map<Address, Deployment> deployments;
  std::size_t abi_bytes = 0;
  port::ExportContracts query;
  do {
    auto page = TRY(client.fetch(query));
    for (port::ExportedContract& contract : page.contracts) {
      Deployment& deployment = deployments[contract.address];
      if (!deployment.name.empty()) continue;
      const auto [abi, is_new] = abis.insert(std::move(contract.abi));
      if (is_new) abi_bytes += abi->size();
      if (abi_bytes > kKnownAbiBytesMax) return too_many_abis();
      deployment = {&*abi, contract_name_of(contract.path), contract.first_block};
    }
    query.start = std::move(page.next);
  } while (!query.start.empty());
  return deployments;
}

void make_names_unique(std::vector<KnownContract>& contracts) {
  std::map<std::string, std::size_t> use_counts;
  for (KnownContract& contract : contracts) {
    if (contract.name.empty()) contract.name = fmt::format("contract_{:.8}", to_hex(contract.addresses.front()));
    const std::string base = contract.name;
    while (use_counts.contains(contract.name)) contract.name = fmt::format("{}_{}", base, ++use_counts[base]);
    use_counts[contract.name] = 1;
  }
}

}  // namespace

Result<std::vector<KnownContract>> known_contracts(ExportClient& client) {
  std::set<std::string> abis;
  const auto deployments = TRY(fetch_deployments(client, abis));
  std::vector<KnownContract> contracts;
  std::map<const std::string*, std::map<std::string, std::size_t>> indexes;  // by ABI and name
  std::size_t abi_bytes = 0;
  for (const auto& [address, deployment] : deployments) {
    const auto [index, is_new] = indexes[deployment.abi].emplace(deployment.name, contracts.size());
    if (is_new) {
      abi_bytes += deployment.abi->size();
      if (abi_bytes > kKnownAbiBytesMax) return too_many_abis();
      contracts.push_back({deployment.name, *deployment.abi, {}, deployment.first_block});
    }
    KnownContract& contract = contracts[index->second];
    contract.addresses.push_back(address);
    contract.from_block = std::min(contract.from_block, deployment.first_block);  // An unknown block is the smallest.
  }
  make_names_unique(contracts);
  std::ranges::sort(contracts, {}, &KnownContract::name);
  return contracts;
}

Result<std::vector<KnownContract>> known_contracts(const GroupSourceOptions& options) {
  if (!options.archive.empty())
    return fail(Code::not_supported, "an archive has no list of contracts; use a running node, or pass ABI files");
  const auto client = TRY(open_export_client(options));
  return known_contracts(*client);
}

}  // namespace hanse::exporter
