// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/token_check.hpp"

#include "access/sdk/client.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "client/requests/built_in_calls.hpp"
#include "client/requests/contract_calls.hpp"
#include "codec/json_writer.hpp"

namespace hanse::exporter {
namespace {

// A contract that governance has stopped answers no call, but its history must remain exportable. Neither port has a
// code for this, and the texts cannot change, because receipts hash them.
bool is_stopped_contract(const Error& error) {
  return error.text.ends_with("Contract is frozen.") || error.text.ends_with("Contract is abolished.");
}

bool is_not_current(const Error& error) {
  constexpr std::int32_t kWeb3NotCurrent = -32002;
  return error.rpc_code == kWeb3NotCurrent || error.rpc_code == std::to_underlying(Code::not_current);
}

// A stale node answers only by block number. It can show that the token exists, but not that it does not.
Result<void> check_at_local_head(const SourceConfig& source, const Address& token, BytesView input) {
  const auto blocks = TRY(source.open());
  const BlockNumber head = TRY(blocks->info()).head;
  const std::string& group = source.group->group;
  JsonWriter params;
  params.begin_array();
  if (!group.empty()) params.text(group);
  params.begin_object().key("to").hex(token).key("data").hex(input).end_object();
  params.quantity(static_cast<std::uint64_t>(head)).end_array();
  sdk::JsonRpcClient node(source.group->server());
  const auto output = node.call(group.empty() ? "eth_call" : "callAtBlock", params.take());
  if (output ? output->size() == JsonWriter().hex(Hash()).take().size() : is_stopped_contract(output.error()))
    return {};
  return fail(Code::not_current, "the node is not current, and may lack the token");
}

Result<void> check_token(const SourceConfig& source, client::GroupClient& group, const TokenOptions& token) {
  const auto address = fixed_from_hex<Address::kSize>(token.address);
  if (!address) return {};  // The mapper reports this.
  const bool is_audited = !token.key_files.empty();
  // Of the standard tokens, only an ERC-20 token has allowance().
  const std::string_view function = is_audited ? "auditorEpoch()" : "allowance(address,address)";
  const Bytes input = is_audited ? client::encode_call(group.suite(), function, {})
                                 : client::encode_call(group.suite(), function, {U256(), U256()});
  const auto output = group.call({.to = *address, .input = input});
  if (output ? output->size() == Hash::kSize : is_stopped_contract(output.error())) return {};
  if (!output && is_not_current(output.error())) return check_at_local_head(source, *address, input);
  if (!output && output.error().code != Code::execution_reverted) return pass(output);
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
