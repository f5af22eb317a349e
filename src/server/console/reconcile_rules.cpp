// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/reconcile_rules.hpp"

#include <algorithm>

#include "base/config_file.hpp"
#include "base/split.hpp"
#include "base/text_encoding.hpp"

namespace hanse::console {
namespace {

constexpr std::size_t kRulesBytesMax = 256u << 10, kSectionCountMax = 200;

// The keys that a user may set, by section. A name follows a trailing dot. With "*", the keys are columns or row IDs.
constexpr std::pair<std::string_view, std::string_view> kAllowedKeys[] = {
    {"reconcile", "time_zone memory_mib"},
    {"file",
     "format encoding separator widths sheet sheets members overlap order opening_labels closing_labels header_row "
     "footer_rows total_labels ignore check_numbers check_returns separate_accounts"},
    {"file.only", "*"},
    {"file.except", "*"},
    {"file.others", "*"},
    {"chain", "table"},
    {"chain.only", "*"},
    {"chain.except", "*"},
    {"tables",
     "blocks transactions receipts logs token_transfers contracts proxy_upgrades undecoded_logs undecoded_calls "
     "coin_transfers tokens nonstandard_transfers"},
    {"contract.", "signatures address factory from_block events methods"},
    {"token.", "address from_block"},
    {"field.", "file chain file_pattern lookup normalize decimals decimal_separator check_damage"},
    {"amount",
     "file chain credit debit debit_sign decimals check_decimals decimal_separator file_decimals overpunch currency "
     "file_currency file_default_currency fee fee_sign balance sign file_negative_if chain_negative_if unbooked_if"},
    {"time", "file file_time chain date_format date_pattern outside_period"},
    {"match.", "keys compare group amount_tolerance time_tolerance ambiguous"},
    {"balance", "token account offset file_accounts check_dates"},
    {"accepted", "*"},
};

std::string_view advice_for(std::string_view key) {
  if (key == "state") return "the node keeps no files; remove the key, or run `hanse reconcile` to carry rows over";
  if (key == "export") return "remove the key, and copy the export's [contract.NAME] and [token.NAME] sections here";
  if (key == "abi") return "replace it with `signatures`, such as: signatures = event Paid(string ref, uint256 amount)";
  if (key == "auditor_keys" || key == "account_keys" || key == "password_file")
    return "keys must not reach the node; run `hanse reconcile` on the machine that has them";
  return "check its spelling and section, or run `hanse reconcile`";
}

// This only prepares the text. Whatever it misses, confine_rules() rejects.
std::string without_source_and_directories(std::string_view text) {
  std::string result, section;
  for (std::string& line : split(text, '\n')) {
    ConfigFile parsed = ConfigFile::parse(line, kRulesName).value_or(ConfigFile());
    if (!parsed.sections().empty()) section = parsed.sections().front();
    if (section == "source") line.clear();
    const std::string path = section.starts_with("field.") ? parsed.text_or("", "lookup", "") : "";
    if (const std::size_t slash = path.find_last_of("/\\"); slash != path.npos)
      line = "lookup = " + path.substr(slash + 1);
    result += line + '\n';
  }
  return result;
}

Result<void> check_entry(ConfigFile& file, const std::string& section, const std::string& key,
                         const std::set<std::string>& lookups) {
  TRY(check_rule_key(section, key));
  const std::string value = file.text_or(section, key, "");
  if (section == "reconcile" && key == "time_zone" && value.contains('.'))  // Zones are looked up as files.
    return fail(Code::bad_request, "rules: time_zone must be a name such as Europe/Berlin, or an offset");
  if (section.starts_with("field.") && key == "lookup" && !value.empty() && !lookups.contains(value))
    return fail(Code::bad_request, "rules: [{:.64}] needs the lookup table {:.200}; upload it with the rules",
                printable(section), printable(value));
  return {};
}

}  // namespace

Result<void> check_rule_key(std::string_view section, std::string_view key) {
  const auto allows = [&](const auto& allowed) {
    const auto& [name, keys] = allowed;
    return (name.ends_with('.') ? section.starts_with(name) : section == name) &&
           (keys == "*" || std::ranges::count(split(keys, ' '), key) != 0);
  };
  if (!section.contains(']') && std::ranges::any_of(kAllowedKeys, allows)) return {};
  return fail(Code::bad_request, "rules: [{:.64}] {:.64} cannot be set in the console; {}", printable(section),
              printable(key), advice_for(key));
}

Result<std::string> confine_rules(std::string_view saved, std::string_view own_source,
                                  const std::set<std::string>& lookups) {
  if (saved.size() > kRulesBytesMax)
    return fail(Code::too_large, "the rules exceed {} KiB; use `hanse reconcile`", kRulesBytesMax >> 10);
  std::string rules = without_source_and_directories(TRY(decode_text(saved, kRulesName)));
  rules += fmt::format("\n{}", own_source);
  auto file = TRY(ConfigFile::parse(rules, kRulesName));
  auto own = TRY(ConfigFile::parse(own_source, kRulesName));
  if (file.find("source", "url") != own.find("source", "url"))  // Zero bytes can make the text look like UTF-16.
    return fail(Code::bad_encoding, "the rules are not text; save them as UTF-8");
  if (file.sections().size() > kSectionCountMax)
    return fail(Code::too_large, "the rules have more than {} sections", kSectionCountMax);
  std::set<std::string> sections(file.sections().begin(), file.sections().end());
  sections.emplace();  // for the keys above the first section
  for (const std::string& section : sections)
    for (const std::string& key : file.keys(section))
      if (file.find(section, key) != own.find(section, key)) TRY(check_entry(file, section, key, lookups));
  return rules;
}

}  // namespace hanse::console
