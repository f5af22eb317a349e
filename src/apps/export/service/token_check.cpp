// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/token_check.hpp"

#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "client/requests/built_in_calls.hpp"
#include "client/requests/contract_calls.hpp"

namespace hanse::exporter {
namespace {

// A contract that governance has stopped answers no call, but its history must remain exportable. Neither port has a
// code for this, and the texts cannot change, because receipts hash them.
bool is_stopped_contract(const Error& error) {
  return error.text.ends_with("Contract is frozen.") || error.text.ends_with("Contract is abolished.");
}

Result<void> check_token(const SourceConfig& source, client::GroupClient& group, const TokenOptions& token) {
  const auto address = fixed_from_hex<Address::kSize>(token.address);
  if (!address) return {};  // The mapper reports this.
  const bool is_audited = !token.key_files.empty();
  // Of the standard tokens, only an ERC-20 token has allowance().
  const std::string_view function = is_audited ? "auditorEpoch()" : "allowance(address,address)";
  const auto output =
      group.call({.to = *address,
                  .input = is_audited ? client::encode_call(group.suite(), function, {})
                                      : client::encode_call(group.suite(), function, {U256(), U256()})});
  if (output ? output->size() == Hash::kSize : is_stopped_contract(output.error())) return {};
  if (!output && output.error().code != Code::execution_reverted) return pass(output);
  if (TRY(source.is_syncing())) return fail(Code::unreachable, "the node is not in sync, and may lack the token");
  client::ContractRequest request{{source.group->url, source.group->group, source.group->credentials}};
  request.address = to_hex0x(*address);
  request.function = function;
  if (client::calls_no_contract(request))
    return fail(Code::bad_config, "there is no contract at that address in {}", source.description);
  return fail(Code::bad_config, "it is not {} token, because it does not support {}",
              is_audited ? "a confidential" : "an ERC-20", function);
}

}  // namespace

Result<void> check_tokens(const SourceConfig& source) {
  if (source.mapping.tokens.empty() || !source.group || !source.group->archive.empty()) return {};
  const GroupSourceOptions& node = *source.group;
  const auto group =
      node.group.empty() ? client::connect_web3(node.server()) : client::connect_native(node.server(), node.group);
  for (const TokenOptions& token : source.mapping.tokens) {
    const Result<void> checked = group ? check_token(source, **group, token) : pass(group);
    if (checked) continue;
    Error error = checked.error();
    if (error.code == Code::rate_limited) error.code = Code::unreachable;
    return fail(error, "[token.{}] address {}: {}", printable(token.name), printable(token.address),
                printable(error.text));
  }
  return {};
}

}  // namespace hanse::exporter
