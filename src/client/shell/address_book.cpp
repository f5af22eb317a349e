// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/shell/address_book.hpp"

#include <algorithm>
#include <filesystem>

#include "client/shell/contract_names.hpp"

namespace hanse::shell {
namespace {

bool has_contract_name(const client::Endpoint& scope, const std::string& name) {
  return contract_files(scope).find(name).has_value();
}

Result<Address> resolve_account_name(const AddressBook& book, const std::string& name) {
  const Suite suite = book.suite ? *book.suite : TRY(client::connect(book.endpoint))->suite();
  const KeyPair key = TRY(client::find_account(book.accounts, name, suite));
  if (key.suite != suite && !book.accepts_any_suite)
    return fail(Code::bad_key, "account {} and the group use different crypto suites", name);
  return address_of(key.suite, key.public_key);
}

}  // namespace

bool AddressBook::has_name(const std::string& text) const {
  std::error_code ignored;
  return std::filesystem::is_regular_file(text, ignored) ||
         (is_valid_name(text) && client::find_account(accounts, text, Suite::standard)) ||
         std::ranges::any_of(scopes, [&](const client::Endpoint& scope) { return has_contract_name(scope, text); });
}

Result<Address> AddressBook::resolve(const std::string& text) const {
  auto address = client::parse_address(text);
  if (address) return address;
  std::optional<NamedContract> contract;
  for (const client::Endpoint& scope : scopes) {
    if (!has_contract_name(scope, text)) continue;
    NamedContract found = TRY(load_contract(scope, text));
    if (contract && contract->address != found.address)
      return fail(Code::bad_request, "{} is ambiguous: it names both {} and {}; use an address", text,
                  contract->address, found.address);
    contract = std::move(found);
  }
  if (contract && client::find_account(accounts, text, Suite::standard))
    return fail(Code::bad_request,
                "{0} is ambiguous: it names both an account and the contract at {1}; use an address, or run `hanse "
                "contract remove {0}`",
                text, contract->address);
  if (contract) {
    TRY(check_code(endpoint, text, *contract));
    return client::parse_address(contract->address);
  }
  if (has_name(text)) return resolve_account_name(*this, text);
  if (const auto saved = contract_files(endpoint).find(text); !saved && is_valid_name(text))
    return fail(saved.error(), "unknown account {}, and {}", text, saved.error().text);
  const bool is_mistyped_address = text.starts_with("0x") && text.size() != 2 + 2 * SecretKey::kSize;
  return is_mistyped_address ? address : resolve_account_name(*this, text);
}

}  // namespace hanse::shell
