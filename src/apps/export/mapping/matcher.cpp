// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/mapping/matcher.hpp"

namespace hanse::exporter::mapping {
namespace {

std::uint64_t rule_id_of(const std::string& contract, const FactoryRule& rule) {
  const Hash hash = keccak256(as_bytes(fmt::format("{} {} {} {}", contract, rule.parent, rule.leaf, rule.event)));
  return read_be<std::uint64_t>(hash.bytes.data());
}

std::vector<Address> addresses_in(const abi::View& value) {
  if (value.type().is_scalar()) return {Address::of(value.bytes())};
  std::vector<Address> addresses(value.size());
  for (std::size_t i = 0; i < addresses.size(); ++i) addresses[i] = Address::of(value.item(i).bytes());
  return addresses;
}

}  // namespace

Matcher::Matcher(const Selection& selection, Suite suite, std::span<const std::string> tables,
                 std::span<const Announcement> announcements)
    : from_block_(selection.from_block), fixed_tables_(selection.fixed_tables) {
  std::map<std::string_view, std::optional<std::size_t>> owners;
  for (const auto& [name, contract] : selection.contracts) {
    for (const std::string& table : contract.tables) owners[table] = contracts_.size();
    for (const FactoryRule& rule : contract.scope.factories) {
      const auto parent = std::distance(selection.contracts.begin(), selection.contracts.find(rule.parent));
      rules_.emplace(rule_id_of(name, rule), Rule{static_cast<std::size_t>(parent), contracts_.size(), rule.leaf,
                                                  Decoder(abi::parse_declarations(rule.event).value().front(), suite)});
    }
    contracts_.push_back({contract.scope});
  }
  for (const std::string& table : tables) contract_of_table_.push_back(owners[table]);
  for (auto first = announcements.begin(); first != announcements.end();) {
    const auto end = std::ranges::upper_bound(first, announcements.end(), first->block, {}, &Announcement::block);
    apply({first, end});
    first = end;
  }
}

Match Matcher::Members::match(const Address& address, BlockNumber block) const {
  if (block < scope.from_block) return Match::none;
  if (scope.addresses.contains(address)) return Match::known_address;
  const auto child = children.find(address);
  if (child != children.end() && child->second <= block) return Match::known_address;
  return scope.has_any_address ? Match::any_address : Match::none;
}

Match Matcher::match(std::size_t table, const Address& address, BlockNumber block) const {
  const std::optional<std::size_t>& contract = contract_of_table_[table];
  return contract ? contracts_[*contract].match(address, block) : Match::none;
}

Discovery Matcher::discover(const SourceBlock& block) {
  if (rules_.empty()) return {};
  std::vector<Announcement> announcements;
  std::int64_t log_index = 0;
  for (const Receipt& receipt : std::get<GroupBlock>(block.content).receipts) {
    for (const LogEntry& log : receipt.logs) {
      for (auto& [id, rule] : rules_) {
        if (rule.decoder.decode_log(log) != Outcome::decoded) continue;
        for (const Address& child : addresses_in(rule.decoder.values()[rule.leaf]))
          if (!child.is_zero()) announcements.push_back({block.number, id, log.address, child, log_index});
      }
      ++log_index;
    }
  }
  return apply(announcements);
}

Discovery Matcher::apply(std::span<const Announcement> announcements) {
  Discovery discovery;
  std::vector<const Announcement*> pending;
  for (const Announcement& announcement : announcements)
    if (rules_.contains(announcement.rule_id)) pending.push_back(&announcement);
  // An announcement waits here in case another one adds its parent, so each is visited at most twice.
  std::map<std::pair<std::size_t, Address>, std::vector<const Announcement*>> waiting;
  while (!pending.empty()) {
    const Announcement& next = *pending.back();
    pending.pop_back();
    const Rule& rule = rules_.at(next.rule_id);
    if (contracts_[rule.parent].match(next.parent, next.block) == Match::none) {
      waiting[{rule.parent, next.parent}].push_back(&next);
      continue;
    }
    discovery.children.emplace(next.log_index, next.child);
    const auto [entry, is_new] = contracts_[rule.child].children.try_emplace(next.child, next.block);
    if (!is_new && entry->second <= next.block) continue;
    entry->second = next.block;
    discovery.additions.push_back(next);
    if (const auto released = waiting.extract({rule.child, next.child}))
      pending.insert(pending.end(), released.mapped().begin(), released.mapped().end());
  }
  return discovery;
}

}  // namespace hanse::exporter::mapping
