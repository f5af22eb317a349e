// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/mapping/options.hpp"

#include <filesystem>
#include <fstream>

#include "apps/export/mapping/names.hpp"
#include "apps/export/mapping/plan.hpp"
#include "base/config_list.hpp"
#include "base/hex.hpp"
#include "base/split.hpp"
#include "base/text_encoding.hpp"
#include "codec/abi_json.hpp"
#include "protocol/checksum_address.hpp"

namespace hanse::exporter {
namespace {

constexpr std::string_view kContractPrefix = "contract.";
constexpr std::string_view kTokenPrefix = "token.";

Result<std::optional<BlockNumber>> read_from_block(ConfigFile& file, const std::string& section) {
  if (!file.find(section, "from_block")) return std::nullopt;
  return static_cast<BlockNumber>(TRY(file.number_or(section, "from_block", 0, 0, 1ULL << 62)));
}

Result<void> read_filter(ConfigFile& file, const std::string& section, std::string_view key,
                         std::optional<std::vector<std::string>>& filter) {
  auto names = TRY(read_list(file, section, key));
  if (names == std::vector<std::string>{"none"}) filter.emplace();
  else if (file.find(section, key) && names != std::vector<std::string>{"all"}) filter = std::move(names);
  return {};
}

// Spaces also separate addresses.
Result<std::vector<std::string>> read_contract_addresses(ConfigFile& file, const std::string& section) {
  std::vector<std::string> addresses;
  auto items = TRY(read_list(file, section, "address"));
  for (std::string& item : items) {
    std::ranges::replace(item, '\t', ' ');
    std::ranges::move(split(item, ' '), std::back_inserter(addresses));
  }
  std::erase(addresses, "");
  return addresses;
}

Result<std::vector<std::string>> read_abis(ConfigFile& file, const std::string& section,
                                           const std::filesystem::path& directory) {
  const std::string paths = file.text_or(section, "abi", "");
  std::error_code ignored;
  const bool is_one_file = std::filesystem::is_regular_file(directory / paths, ignored);  // It may contain a comma.
  std::vector<std::string> abis;
  const auto listed = is_one_file ? std::vector{paths} : TRY(read_list(file, section, "abi"));
  for (const std::string& path : listed) {
    Result<std::string> text = read_abi_file(directory / path);
    if (!text) return std::unexpected(file.error_at(section, "abi", text.error().text));
    abis.push_back(std::move(*text));
  }
  if (const auto signatures = file.find(section, "signatures")) {
    if (const auto parsed = abi::parse_abi(*signatures); !parsed)
      return std::unexpected(file.error_at(section, "signatures", parsed.error().text));
    abis.push_back(*signatures);
  }
  return abis;
}

Result<ContractOptions> read_contract(ConfigFile& file, const std::string& section, const std::string& directory) {
  constexpr std::array<std::string_view, 7> kKeys{"abi",        "signatures", "address", "factory",
                                                  "from_block", "events",     "methods"};
  for (const std::string& key : file.keys(section)) {
    if (std::ranges::find(kKeys, key) == kKeys.end())
      return std::unexpected(
          file.error_at(section, key, fmt::format("unknown key; expected {}", fmt::join(kKeys, ", "))));
  }
  ContractOptions contract{.name = section.substr(kContractPrefix.size())};
  contract.abis = TRY(read_abis(file, section, directory));
  contract.addresses = TRY(read_contract_addresses(file, section));
  const auto factories = TRY(read_list(file, section, "factory"));
  for (const std::string& factory : factories) {
    std::vector<std::string> parts = split(factory, '.');
    for (std::string& part : parts) part = std::string(trimmed(part));
    std::erase(parts, "");
    if (parts.size() < 3)
      return std::unexpected(
          file.error_at(section, "factory", "expected CONTRACT.EVENT.PARAMETER, such as bank.Opened.vault"));
    contract.factories.push_back({parts[0], parts[1], fmt::to_string(fmt::join(parts.begin() + 2, parts.end(), "."))});
  }
  contract.from_block = TRY(read_from_block(file, section));
  TRY(read_filter(file, section, "events", contract.events));
  TRY(read_filter(file, section, "methods", contract.methods));
  return contract;
}

Result<std::optional<Address>> read_token_account(ConfigFile& file, const std::string& section) {
  const auto text = file.find(section, "account");
  const auto invalid = [&](std::string_view why) { return std::unexpected(file.error_at(section, "account", why)); };
  if (text.has_value() != file.find(section, "account_keys").has_value())
    return invalid("set both account and account_keys, or neither");
  if (!text) return std::nullopt;
  if (file.find(section, "auditor_keys")) return invalid("cannot be combined with auditor_keys; use two sections");
  const auto account = fixed_from_hex<Address::kSize>(*text);
  if (!account) return invalid("expected 0x and 40 hex digits");
  if (const std::string error = wrong_checksum(*text); !error.empty()) return invalid(error);
  return *account;
}

Result<TokenOptions> read_token_section(ConfigFile& file, const std::string& section,
                                        const std::filesystem::path& directory) {
  TokenOptions token{.name = section.substr(kTokenPrefix.size())};
  const auto addresses = TRY(read_contract_addresses(file, section));
  if (addresses.size() != 1)
    return std::unexpected(file.error_at(section, "address", "expected one address; give each token its own section"));
  token.address = addresses[0];
  token.from_block = TRY(read_from_block(file, section));
  token.account = TRY(read_token_account(file, section));
  token.lists_unreadable = TRY(file.flag_or(section, "list_unreadable", false));
  const auto keys = TRY(read_list(file, section, token.keys_option(), ListItems::names));
  auto passwords = TRY(read_list(file, section, "password_file", ListItems::names));
  if (keys.empty() && !passwords.empty())
    return std::unexpected(file.error_at(section, "password_file", "applies only with auditor_keys or account_keys"));
  if (passwords.size() == 1) passwords = std::vector(keys.size(), passwords[0]);
  if (passwords.size() != keys.size())
    return std::unexpected(
        file.error_at(section, "password_file", "expected one file for all keys, or one for each key"));
  for (std::size_t i = 0; i < keys.size(); ++i)
    token.key_files.push_back({directory / keys[i], directory / passwords[i]});
  return token;
}

}  // namespace

std::string TokenOptions::payments_table() const {
  return mapping::table_name(mapping::snake_case(name) + "_payments");
}

std::string TokenOptions::audited_table() const {
  return mapping::table_name(mapping::snake_case(name) + (account ? "_own_payments" : "_audited_payments"));
}

bool MappingOptions::has_keys() const {
  return std::ranges::any_of(tokens, [](const TokenOptions& token) { return !token.key_files.empty(); });
}

Result<MappingOptions> read_mapping_options(ConfigFile& file, const std::string& directory) {
  MappingOptions options;
  for (const std::string_view table : kFixedTableNames) {
    const bool is_enabled = TRY(file.flag_or("tables", table, true));
    if (!is_enabled) options.fixed_tables.erase(std::string(table));
    if (!file.find("tables", table)) options.implied_tables.emplace(table);
  }
  for (const std::string& section : std::set(file.sections().begin(), file.sections().end())) {
    if (section.starts_with(kContractPrefix)) options.contracts.push_back(TRY(read_contract(file, section, directory)));
    if (section.starts_with(kTokenPrefix)) options.tokens.push_back(TRY(read_token_section(file, section, directory)));
  }
  // Report mistakes before the caller connects to anything. None of them depends on the suite.
  TRY(mapping::make_plan(options, Suite::standard, 0, {}));
  return options;
}

Result<std::string> read_abi_file(const std::string& path) {
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(path, error);
  if (error) return fail(Code::io, "cannot read {}: {}", printable(path), error.message());
  if (size > abi::kAbiFileSizeMax)
    return fail(Code::too_large, "{} exceeds {} MiB; extract its ABI", printable(path), abi::kAbiFileSizeMax >> 20);
  std::string text(size, '\0');
  if (!std::ifstream(path, std::ios::binary).read(text.data(), std::ssize(text)))
    return fail(Code::io, "cannot read {}; check its permissions", printable(path));
  if (const auto parsed = abi::parse_abi(text); !parsed)
    return fail(parsed.error(), "{}: {}", printable(path), parsed.error().text);
  return decode_text(text, path);
}

}  // namespace hanse::exporter
