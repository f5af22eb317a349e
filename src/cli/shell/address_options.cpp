// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/shell/address_options.hpp"

#include <algorithm>
#include <cctype>

#include "admin/governance/local_group.hpp"
#include "admin/process/default_group.hpp"
#include "base/hex.hpp"
#include "cli/command.hpp"
#include "client/shell/address_book.hpp"
#include "protocol/checksum_address.hpp"

namespace hanse::cli {
namespace {

enum class NameScope : std::uint8_t {
  endpoint,   // The command has --rpc and --group.
  directory,  // It reaches a group through DIR, or through a native port.
  no_group,   // It concerns no particular group, so the contract names of the default URL apply.
  new_group,  // The group has no contracts yet, and --sm selects its suite.
};

struct AddressOption {
  std::string_view path, option;
  NameScope scope;
  bool follows_equals = false;  // The value is FILE=ADDRESS.
};

// Contract calls and payments pass their names to the AddressBook themselves, because they also need the ABI.
constexpr AddressOption kAddressOptions[] = {
    {"account recover", "--address", NameScope::no_group},
    {"bench erc20", "--token", NameScope::endpoint},
    {"client add", "--account", NameScope::no_group},
    {"client explain", "--from", NameScope::no_group},
    {"committee new", "--governor", NameScope::directory},
    {"console", kVerbatim, NameScope::directory, true},
    {"contract add", "ADDRESS", NameScope::endpoint},
    {"contract compile", "--link", NameScope::no_group, true},
    {"contract deploy", "--link", NameScope::endpoint, true},
    {"export init", "--abi", NameScope::endpoint, true},
    {"group new", "--governor", NameScope::new_group},
    {"group usage", "--account", NameScope::directory},
    {"node enrol", "--governor", NameScope::new_group},
    {"node enrol", "--sm-governor", NameScope::new_group},
    {"proof make", "--account", NameScope::endpoint},
    {"proposal new", "VALUES", NameScope::directory},
    {"proposal signers", "ACCOUNTS", NameScope::directory},
    {"signer allow", "--from", NameScope::no_group},
    {"signer allow", "--to", NameScope::no_group},
};

// Each entry is a command or a noun.
constexpr std::string_view kForPeople[] = {"account list", "committee show", "contract add", "contract list",
                                           "group usage",  "proposal",       "transfer"};
constexpr std::string_view kAlsoForScripts[] = {"account", "bench", "client list", "committee", "contract deploy",
                                                "doctor",  "group", "key",         "org",       "signer add-key"};

std::string typed_value(const TypedCommand& command, const Argv& argv, std::string_view option) {
  const auto found = std::ranges::find(command.values, option, &TypedValue::option);
  return found == command.values.end() ? "" : argv[found->index].substr(found->offset);
}

// Returns true if a value of `proposal new` is in the position of an address.
bool is_proposed_address(const TypedCommand& command, const Argv& argv, const TypedValue& last) {
  constexpr std::string_view kChanges[] = {"account", "admin", "deployer", "governor", "mint", "vote-computer"};
  Argv change;
  for (const TypedValue* value = command.values.data(); value != &last; ++value) {
    if (value->option != "CHANGE" && value->option != "VALUES") continue;
    change.push_back(argv[value->index]);
    if (change.back() == "and") change.clear();
  }
  if (change.size() == 2) return change.front() == "admin";
  return change.size() == 1 && std::ranges::count(kChanges, change.front()) > 0;
}

Result<shell::AddressBook> open_address_book(const TypedCommand& command, const Argv& argv,
                                             const AddressOption& option) {
  const auto value_of = [&](std::string_view name) { return typed_value(command, argv, name); };
  const bool is_sm = option.option == "--sm-governor" || std::ranges::count(argv, "--sm") > 0;
  const Suite suite = is_sm ? Suite::sm : Suite::standard;
  if (option.scope == NameScope::no_group) return shell::AddressBook{.suite = suite, .accepts_any_suite = true};
  if (option.scope == NameScope::new_group) return shell::AddressBook{.scopes = {}, .suite = suite};
  client::Endpoint endpoint{value_of("--rpc"), value_of("--group") + value_of("GROUP")};
  for (const std::string& word : argv)  // `hanse console` takes its group as a parameter.
    if (word.starts_with("group=")) endpoint.group = word.substr(word.find('=') + 1);
  for (const net::CredentialSetting& setting : net::kCredentialSettings)
    endpoint.credentials.*setting.member = value_of(setting.option);
  if (option.scope == NameScope::endpoint) return shell::AddressBook{endpoint};
  if (!endpoint.url.empty() || value_of("DIR").empty()) {
    if (endpoint.group.empty()) {
      endpoint.group = default_group({});  // With a group, the default URL is that of the FISCO BCOS port.
      endpoint.group = query_default_group(client::server_of(endpoint));
    }
    return shell::AddressBook{endpoint};
  }
  const LocalGroup group = TRY(find_local_group(value_of("DIR"), endpoint.group));
  shell::AddressBook book{.endpoint = {group.url.text, group.id, group.url.credentials},
                          .suite = group.client->suite()};
  for (const LocalNode& node : group.nodes) {
    if (const auto url = native_url(node.config)) book.scopes.push_back({url->text, group.id});
    const auto web3 = web3_url(node.config);
    if (web3 && node.config.groups.front().id == group.id) book.scopes.push_back({*web3, ""});
  }
  return book;
}

}  // namespace

Result<Argv> replace_address_names(const TypedCommand& command, Argv argv) {
  for (const TypedValue& value : command.values) {
    const auto* const option = std::ranges::find_if(kAddressOptions, [&](const AddressOption& one) {
      return one.path == command.path && one.option == value.option;
    });
    if (option == std::end(kAddressOptions)) continue;
    if (value.option == "VALUES" && !is_proposed_address(command, argv, value)) continue;
    std::string& word = argv[value.index];
    if (value.option == kVerbatim && !word.starts_with("address=")) continue;
    std::size_t at = option->follows_equals ? std::min(word.find('=', value.offset), word.size()) + 1 : value.offset;
    // A value may be a list, and a governor may have a weight after a colon.
    for (; at < word.size(); at = std::min(word.find(',', at), word.size()) + 1) {
      const std::string name = word.substr(at, word.find_first_of(",:", at) - at);
      if (from_hex(name) && name.size() >= 2 * Address::kSize) continue;
      const shell::AddressBook book = TRY(open_address_book(command, argv, *option));
      if (!book.has_name(name)) continue;
      const Address address = TRY(book.resolve(name));
      print_notice(fmt::format("note: {} is {}", name, checksum_address(Suite::standard, address)));
      word.replace(at, name.size(), to_hex0x(address));
    }
  }
  return argv;
}

std::string add_checksums(const std::string& path, const Argv& argv, std::string text, bool is_terminal) {
  const auto matches = [&](std::string_view entry) { return (path + " ").starts_with(fmt::format("{} ", entry)); };
  const bool is_for_people =
      std::ranges::any_of(kForPeople, matches) || (is_terminal && std::ranges::any_of(kAlsoForScripts, matches));
  if (!is_for_people || std::ranges::count(argv, "--csv") > 0) return text;
  constexpr std::size_t kTextSize = 2 + 2 * Address::kSize;
  const auto continues_word = [](char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '/'; };
  for (std::size_t at = text.find("0x"); at != text.npos; at = text.find("0x", at + 1)) {
    const auto address = fixed_from_hex<Address::kSize>(std::string_view(text).substr(at, kTextSize));
    if (!address || (at > 0 && continues_word(text[at - 1]))) continue;
    const std::size_t end = at + kTextSize;  // Key files are named after their addresses.
    if (continues_word(text[end]) || (text[end] == '.' && continues_word(text[end + 1]))) continue;
    text.replace(at, kTextSize, checksum_address(Suite::standard, *address));
  }
  return text;
}

}  // namespace hanse::cli
