// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/mapping/stored_state.hpp"

#include "apps/export/mapping/names.hpp"
#include "base/hex.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"
#include "codec/abi_json.hpp"

namespace hanse::exporter::mapping {
namespace {

constexpr const char* kVersionKey = "mapping/version";
constexpr std::string_view kStateVersion = "1";
constexpr std::size_t kPartSize = 128U << 10;  // A part ends at the next line break after this size.

// Removes and returns the text before the separator.
std::string_view next_field(std::string_view& text, char separator) {
  const std::string_view field = text.substr(0, text.find(separator));
  text.remove_prefix(std::min(text.size(), field.size() + 1));
  return field;
}

std::string selection_id(std::string_view text) { return short_hash(text, 16); }
std::string part_key(std::string_view id, std::size_t part) { return fmt::format("mapping/selection/{}/{}", id, part); }

std::string encode_selection(const Selection& selection) {
  std::string text = fmt::format("from_block {}\n", selection.from_block);
  for (std::size_t i = 0; i < kFixedTableNames.size(); ++i)
    if (selection.fixed_tables[i]) text += fmt::format("fixed {}\n", kFixedTableNames[i]);
  for (const auto& [name, contract] : selection.contracts) {
    text += fmt::format("contract {} {}\n", name, contract.scope.from_block);
    if (contract.scope.has_any_address) text += "any_address\n";
    for (const Address& address : contract.scope.addresses) text += fmt::format("address {}\n", to_hex0x(address));
    for (const FactoryRule& rule : contract.scope.factories)
      text += fmt::format("factory {} {} {}\n", rule.parent, rule.leaf, rule.event);
    for (const std::string& table : contract.tables) text += fmt::format("table {}\n", table);
  }
  return text;
}

void decode_contract_item(std::string_view kind, std::string_view rest, SelectedContract& contract) {
  if (kind == "any_address") contract.scope.has_any_address = true;
  if (kind == "address") contract.scope.addresses.insert(fixed_from_hex<Address::kSize>(rest).value_or(Address()));
  if (kind == "table") contract.tables.emplace(rest);
  if (kind != "factory") return;
  const std::string parent(next_field(rest, ' '));
  const std::size_t leaf = parse_int<std::size_t>(next_field(rest, ' ')).value_or(0);
  contract.scope.factories.insert({parent, std::string(rest), leaf});
}

// Ignores invalid lines. The caller detects them by the hash of the result.
Selection decode_selection(std::string_view text) {
  Selection selection;
  SelectedContract* contract = nullptr;
  while (!text.empty()) {
    std::string_view rest = next_field(text, '\n');
    const std::string_view kind = next_field(rest, ' ');
    if (kind == "from_block") {
      selection.from_block = parse_int<BlockNumber>(rest).value_or(0);
    } else if (kind == "fixed") {
      for (std::size_t i = 0; i < kFixedTableNames.size(); ++i)
        if (kFixedTableNames[i] == rest) selection.fixed_tables.set(i);
    } else if (kind == "contract") {
      contract = &selection.contracts[std::string(next_field(rest, ' '))];
      contract->scope.from_block = parse_int<BlockNumber>(rest).value_or(0);
    } else if (contract != nullptr) {
      decode_contract_item(kind, rest, *contract);
    }
  }
  return selection;
}

bool is_valid_rule(const FactoryRule& rule, const Selection& selection) {
  const auto events = abi::parse_declarations(rule.event);
  if (!selection.contracts.contains(rule.parent) || !events || events->empty() || !events->front().is_event)
    return false;
  const std::vector<Leaf> leaves = input_leaves(events->front());
  return rule.leaf < leaves.size() && can_name_children(leaves[rule.leaf].type);
}

// Each of these returns false if the entry is damaged.
bool load_cursor(const State& state, std::string_view id, std::string_view value, StoredState& stored) {
  std::string text;
  for (std::size_t part = 0; state.contains(part_key(id, part)); ++part) text += state.at(part_key(id, part));
  Cursor cursor{decode_selection(text), parse_int<BlockNumber>(value).value_or(-1)};
  if (cursor.next_block < 0 || selection_id(encode_selection(cursor.selection)) != id) return false;
  for (const auto& [name, contract] : cursor.selection.contracts)
    for (const FactoryRule& rule : contract.scope.factories)
      if (!is_valid_rule(rule, cursor.selection)) return false;
  stored.cursors.push_back(std::move(cursor));
  return true;
}

bool load_table(std::string_view name, std::string_view value, StoredState& stored) {
  if (name.empty() || name.size() > kNameSizeMax) return false;
  if (name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_") != std::string_view::npos) return false;
  const std::string_view contract = next_field(value, ' ');
  auto declarations = abi::parse_abi(value);
  if (!declarations || declarations->size() != 1) return false;
  stored.catalogue.push_back({std::string(name), std::string(contract), std::move(declarations->front())});
  return true;
}

bool load_announcement(std::string_view fields, StoredState& stored) {
  const auto block = parse_int<BlockNumber>(next_field(fields, '/'));
  const auto rule = parse_int<std::uint64_t>(next_field(fields, '/'), 16);
  const auto parent = fixed_from_hex<Address::kSize>(next_field(fields, '/'));
  const auto child = fixed_from_hex<Address::kSize>(fields);
  if (!block || !rule || !parent || !child) return false;
  stored.announcements.push_back({*block, *rule, *parent, *child});
  return true;
}

bool load_token(std::string_view fields, std::string_view value, StoredState& stored) {
  const auto token = fixed_from_hex<Address::kSize>(next_field(fields, '/'));
  const auto block = parse_int<BlockNumber>(fields);
  if (token && block) stored.tokens[*token].emplace(*block, value);
  return token && block;
}

bool load_entry(const State& state, std::string_view key, std::string_view value, StoredState& stored) {
  if (next_field(key, '/') != "mapping") return true;
  const std::string_view kind = next_field(key, '/');
  if (kind == "table") return load_table(key, value, stored);
  if (kind == "cursor") return load_cursor(state, key, value, stored);
  if (kind == "child") return load_announcement(key, stored);
  if (kind == "token") return load_token(key, value, stored);
  if (kind == "selection") return state.contains(fmt::format("mapping/cursor/{}", next_field(key, '/')));
  return kind == "version";
}

State selection_parts(const Selection& selection) {
  const std::string text = encode_selection(selection);
  const std::string id = selection_id(text);
  State parts;
  for (std::size_t start = 0; start < text.size();) {
    const std::size_t end = std::min(text.find('\n', start + kPartSize), text.size() - 1) + 1;
    parts.emplace(part_key(id, parts.size()), text.substr(start, end - start));
    start = end;
  }
  return parts;
}

}  // namespace

Result<StoredState> load_state(const State& state) {
  if (const auto version = state.find(kVersionKey); version != state.end() && version->second != kStateVersion)
    return fail(Code::bad_config, "the export tables use format {}, but this version supports format {}; upgrade hanse",
                printable(version->second), kStateVersion);
  StoredState stored;
  for (const auto& [key, value] : state) {
    if (!load_entry(state, key, value, stored))
      return fail(Code::bad_config,
                  "the export's state is damaged at {}; restore the destination, or export to a new one",
                  printable(key));
  }
  std::ranges::sort(stored.announcements, {}, &Announcement::block);
  return stored;
}

void store_table(const CatalogueEntry& entry, State& changes) {
  changes["mapping/table/" + entry.table] = entry.contract + " " + abi::to_abi_json(entry.declaration);
}

void store_selection(const Selection& selection, State& changes) {
  changes[kVersionKey] = kStateVersion;
  changes.merge(selection_parts(selection));
}

void erase_selection(const Selection& selection, State& changes) {
  for (const auto& [key, value] : selection_parts(selection)) changes[key].clear();
  changes[cursor_key(selection)].clear();
}

void store_announcement(const Announcement& announcement, State& changes) {
  changes.emplace(fmt::format("mapping/child/{}/{:016x}/{}/{}", announcement.block, announcement.rule_id,
                              to_hex(announcement.parent), to_hex(announcement.child)),
                  "1");
}

void store_token(const Address& token, BlockNumber block, const std::string& hash, State& changes) {
  changes[fmt::format("mapping/token/{}/{}", to_hex(token), block)] = hash;
}

std::string cursor_key(const Selection& selection) {
  return "mapping/cursor/" + selection_id(encode_selection(selection));
}

}  // namespace hanse::exporter::mapping
