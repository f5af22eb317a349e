// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/mapping/plan.hpp"

#include "apps/export/mapping/names.hpp"
#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "codec/abi_json.hpp"
#include "protocol/checksum_address.hpp"
#include "protocol/contract_path.hpp"

namespace hanse::exporter::mapping {
namespace {

using Declarations = std::vector<abi::Declaration>;
using DeclarationsByContract = std::map<std::string, Declarations>;

constexpr std::size_t kContractNameSizeMax = 1000;

std::unexpected<Error> contract_error(const ContractOptions& contract, const Error& error) {
  return fail(Code::bad_config, "[contract.{}] {}", printable(contract.name), printable(error.text));
}

Result<void> add_abis(const ContractOptions& contract, DeclarationsByContract& abis) {
  const std::string name = snake_case(contract.name);
  if (name.empty() || contract.name.size() > kContractNameSizeMax)
    return fail(Code::bad_config, "needs a name with a letter or digit, of at most {} bytes", kContractNameSizeMax);
  if (abis.contains(name)) return fail(Code::bad_config, "has the same table prefix as another section; rename one");
  if (contract.abis.empty()) return fail(Code::bad_config, "has no ABI; set abi or signatures");
  Declarations& declarations = abis[name];
  for (const std::string& text : contract.abis)
    std::ranges::move(TRY(abi::parse_abi(text)), std::back_inserter(declarations));
  for (const abi::Declaration& declaration : declarations) {
    if (abi::to_abi_json(declaration).size() > kDeclarationSizeMax)
      return fail(Code::bad_config, "abi: {:.60} exceeds {} KiB", declaration.name, kDeclarationSizeMax >> 10);
  }
  return {};
}

// `wanted` is a name or a signature. A signature that mentions `indexed` selects only that variant.
Result<Declarations> find_declarations(const Declarations& all, bool is_event, const std::string& wanted) {
  const std::string_view kind = is_event ? "event" : "function";
  const Declarations parsed = abi::parse_declarations(fmt::format("{} {}", kind, wanted)).value_or(Declarations());
  const auto matches = [&](const abi::Declaration& candidate) {
    if (parsed.size() != 1) return candidate.name == wanted;
    if (parsed[0].topic_count() > 1) return candidate.layout() == parsed[0].layout();
    return candidate.signature() == parsed[0].signature();
  };
  Declarations found;
  std::set<std::string> available;
  for (const abi::Declaration& candidate : all) {
    if (candidate.is_event != is_event) continue;
    if (matches(candidate)) found.push_back(candidate);
    available.insert(parsed.empty() ? candidate.name : candidate.signature());
  }
  if (!found.empty()) return found;
  if (available.empty()) available.emplace("none");
  return fail(Code::bad_config, "names the {} {}, which is not in the ABI; available: {}", kind, wanted,
              fmt::join(available, ", "));
}

// Returns the selected events and functions. Of several with one layout, the first supplies the parameter names.
Result<Declarations> select_declarations(const ContractOptions& contract, const Declarations& all) {
  std::set<std::string> layouts;
  for (const bool is_event : {true, false}) {
    const auto& filter = is_event ? contract.events : contract.methods;
    for (const abi::Declaration& declaration : all)
      if (!filter && declaration.is_event == is_event && !declaration.is_read_only)
        layouts.insert(declaration.layout());
    if (!filter) continue;
    for (const std::string& wanted : *filter) {
      const Declarations found = TRY(find_declarations(all, is_event, wanted));
      for (const abi::Declaration& declaration : found) layouts.insert(declaration.layout());
    }
  }
  Declarations selected;
  for (const abi::Declaration& declaration : all)
    if (layouts.erase(declaration.layout()) > 0) selected.push_back(declaration);
  return selected;
}

Result<void> add_address(const std::string& text, Suite suite, Scope& scope) {
  const auto path = text.starts_with('/') ? canonical_contract_path(text) : std::nullopt;
  if (in_lower_case(text) == "any") {
    scope.has_any_address = true;
  } else if (path) {
    scope.addresses.insert(contract_address_of_path(suite, *path));
  } else if (const auto address = fixed_from_hex<Address::kSize>(text)) {
    if (const std::string error = wrong_checksum(text); !error.empty())
      return fail(Code::bad_config, "address: {}", error);
    scope.addresses.insert(*address);
  } else {
    return fail(Code::bad_config, "address: \"{}\" is invalid; expected 0x and 40 hex digits, a /path, or any", text);
  }
  return {};
}

Result<void> add_factory(const FactoryOptions& factory, const DeclarationsByContract& abis, Scope& scope) {
  const auto parent = abis.find(snake_case(factory.contract));
  if (parent == abis.end())
    return fail(Code::bad_config, "factory: there is no section [contract.{}]", factory.contract);
  const Declarations events = TRY(find_declarations(parent->second, true, factory.event));
  std::set<std::string> available;
  for (const abi::Declaration& event : events) {
    const std::vector<Leaf> leaves = input_leaves(event);
    for (std::size_t i = 0; i < leaves.size(); ++i) {
      if (!can_name_children(leaves[i].type)) continue;
      const std::string name = fmt::to_string(fmt::join(leaves[i].names, "."));
      available.insert(name);
      if (name == factory.parameter) scope.factories.insert({parent->first, event.layout(), i});
    }
  }
  if (available.contains(factory.parameter)) return {};
  if (available.empty()) available.emplace("none");
  return fail(Code::bad_config, "factory: the event {} has no address parameter {}; available: {}", factory.event,
              factory.parameter, fmt::join(available, ", "));
}

std::string plain_table_name(const std::string& contract, const abi::Declaration& declaration) {
  return fmt::format("{}_{}_{}", contract, declaration.is_event ? "evt" : "call", snake_case(declaration.name));
}

class Planner {
 public:
  Planner(Suite suite, std::span<const CatalogueEntry> catalogue, Plan& plan) : suite_(suite), plan_(plan) {
    for (const CatalogueEntry& entry : catalogue) {
      stored_[{entry.contract, entry.declaration.layout()}] = &entry;
      used_names_.insert(entry.table);
    }
  }

  Result<void> add_contract(const ContractOptions& options, const DeclarationsByContract& abis) {
    if (options.addresses.empty() && options.factories.empty())
      return fail(Code::bad_config, "has no address; set address or factory, or address = any for every contract");
    const std::string name = snake_case(options.name);
    auto& [scope, tables] = plan_.selection.contracts[name];
    scope.from_block = options.from_block.value_or(plan_.selection.from_block);
    for (const std::string& address : options.addresses) TRY(add_address(address, suite_, scope));
    for (const FactoryOptions& factory : options.factories) TRY(add_factory(factory, abis, scope));
    const Declarations selected = TRY(select_declarations(options, abis.at(name)));
    std::map<std::string, std::size_t> overloads;
    for (const abi::Declaration& declaration : selected) ++overloads[plain_table_name(name, declaration)];
    for (const abi::Declaration& declaration : selected) {
      plan_.tables.push_back(find_or_add_table(name, declaration, overloads[plain_table_name(name, declaration)] > 1));
      tables.insert(plan_.tables.back().table);
    }
    return {};
  }

  // Call this after all contracts are added.
  Result<void> add_token(const TokenOptions& options) {
    if (snake_case(options.name).empty() || options.name.size() > kContractNameSizeMax)
      return fail(Code::bad_config, "needs a name with a letter or digit, of at most {} bytes", kContractNameSizeMax);
    const auto address = fixed_from_hex<Address::kSize>(options.address);
    if (!address)
      return fail(Code::bad_config, "address: \"{}\" is invalid; expected 0x and 40 hex digits", options.address);
    auto& [scope, tables] = plan_.selection.contracts[selection_name(options)];
    scope.from_block = options.from_block.value_or(plan_.selection.from_block);
    TRY(add_address(options.address, suite_, scope));
    if (options.account) scope.addresses.insert(*options.account);  // The stored scope then shows a change.
    for (const bool is_audited : {false, true}) {
      if (is_audited && options.key_files.empty()) continue;
      const std::string name = is_audited ? options.audited_table() : options.payments_table();
      if (!used_names_.insert(name).second)
        return fail(Code::bad_config, "needs the table {}, which belongs to another section; rename one", name);
      tables.insert(name);
      plan_.payment_tables.push_back({name, options, *address, is_audited});
    }
    return {};
  }

 private:
  CatalogueEntry find_or_add_table(const std::string& contract, const abi::Declaration& declaration,
                                   bool is_overloaded) {
    if (const auto found = stored_.find({contract, declaration.layout()}); found != stored_.end())
      return *found->second;
    const std::string plain = plain_table_name(contract, declaration);
    const std::string suffixed = plain + "_" + short_hash(declaration.signature(), 8);
    std::string name = table_name(plain);
    if (is_overloaded || used_names_.contains(name)) name = table_name(suffixed);
    for (std::size_t i = 2; used_names_.contains(name); ++i) name = table_name(fmt::format("{}_{}", suffixed, i));
    used_names_.insert(name);
    CatalogueEntry entry{name, contract, declaration};
    store_table(entry, plan_.catalogue_changes);
    return entry;
  }

  Suite suite_;
  Plan& plan_;
  std::map<std::pair<std::string, std::string>, const CatalogueEntry*> stored_;  // by contract and layout
  std::set<std::string> used_names_;
};

}  // namespace

std::string selection_name(const TokenOptions& token) { return "token." + snake_case(token.name); }

Result<Plan> make_plan(const MappingOptions& options, Suite suite, BlockNumber from_block,
                       std::span<const CatalogueEntry> catalogue) {
  Plan plan;
  plan.selection.from_block = from_block;
  for (std::size_t i = 0; i < kFixedTableNames.size(); ++i)
    plan.selection.fixed_tables[i] = options.fixed_tables.contains(std::string(kFixedTableNames[i]));
  if (!plan.selection.fixed_tables[kTokenTransfers]) plan.selection.fixed_tables.reset(kNonstandardTransfers);
  DeclarationsByContract abis;
  for (const ContractOptions& contract : options.contracts)
    if (const auto added = add_abis(contract, abis); !added) return contract_error(contract, added.error());
  Planner planner(suite, catalogue, plan);
  for (const ContractOptions& contract : options.contracts)
    if (const auto added = planner.add_contract(contract, abis); !added) return contract_error(contract, added.error());
  for (const TokenOptions& token : options.tokens)
    if (const auto added = planner.add_token(token); !added)
      return fail(Code::bad_config, "[token.{}] {}", printable(token.name), printable(added.error().text));
  return plan;
}

}  // namespace hanse::exporter::mapping
