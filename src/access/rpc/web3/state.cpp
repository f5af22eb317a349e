// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/client.hpp"
#include "access/rpc/confined/visibility.hpp"
#include "access/rpc/continuation.hpp"
#include "access/rpc/web3/errors.hpp"
#include "access/rpc/web3/handlers.hpp"
#include "codec/json_writer.hpp"

namespace hanse::rpc::web3 {
namespace {

using Account = port::GetAccount::Reply;

// (address, BLOCK) → what `write` makes of the account.
void get_account(const Group& group, Params& params, Reply reply, bool pending, std::string (*write)(const Account&),
                 bool skips_pool = true) {
  const port::GetAccount request{params.address(0, "address"), params.block_ref(1, "block"), pending, {}, skips_pool};
  if (!params.ok()) return reply(params.refusal());
  group.node->send(request, answer_with(std::move(reply), node_error, write));
}

// A confined view also returns the accounts of listed contracts, for their code. Their balances and nonces are hidden.
void require_own_account(const Group& group, Params& params, std::string_view method) {
  if (!group.confinement) return;
  const Address address = params.address(0, "address");
  if (!params.ok() || confined::owns(*group.confinement, address)) return;
  const std::string reason = to_hex0x(address) + " is not one of this client's accounts";
  params.client()->record_denial({method, classes::kOwnRead, group.id}, reason);
  params.refuse("access denied: " + reason, kAccessDenied);
}

}  // namespace

void get_balance(const Group& group, Params& params, Reply reply) {
  require_own_account(group, params, "eth_getBalance");
  get_account(group, params, std::move(reply), params.is_pending(1),
              [](const Account& account) { return JsonWriter().quantity(account.balance).take(); });
}

void get_code(const Group& group, Params& params, Reply reply) {
  get_account(group, params, std::move(reply), params.is_pending(1),
              [](const Account& account) { return JsonWriter().hex(account.code).take(); });
}

void get_transaction_count(const Group& group, Params& params, Reply reply) {
  require_own_account(group, params, "eth_getTransactionCount");
  const BlockParam block = params.block_or_latest(1, "block");
  const bool pending = block == BlockParam(BlockWord::pending);
  // The pool knows the pending nonce without executing anything.
  get_account(
      group, params, std::move(reply), false,
      pending ? [](const Account& account) { return JsonWriter().quantity(account.pending_nonce).take(); }
              : [](const Account& account) { return JsonWriter().quantity(account.nonce).take(); },
      !pending);
}

void get_storage_at(const Group& group, Params& params, Reply reply) {
  const port::GetStorage request{params.address(0, "address"), params.slot(1, "slot"), params.block_ref(2, "block"),
                                 params.is_pending(2)};
  if (!params.ok()) return reply(params.refusal());
  group.node->send(request, answer_with(std::move(reply), node_error,
                                        [](const Hash& value) { return JsonWriter().hex(value).take(); }));
}

void get_storage_values(const Group& group, Params& params, Reply reply) {
  port::GetStorageValues request{params.slots_by_account(0), params.block_ref(1, "block"), params.is_pending(1)};
  if (!params.ok()) return reply(params.refusal());
  auto write = [accounts = request.accounts](const std::vector<Hash>& values) -> Outcome {
    std::span<const Hash> rest = values;
    JsonWriter json;
    json.begin_object();
    for (const auto& [address, slots] : accounts) {
      if (rest.size() < slots.size()) return refuse(kInternalError, "the node returned too few values");
      json.key(to_hex0x(address)).begin_array();
      for (const Hash& value : rest.first(slots.size())) json.hex(value);
      json.end_array();
      rest = rest.subspan(slots.size());
    }
    return json.end_object().take();
  };
  group.node->send(std::move(request), answer_with(std::move(reply), node_error, std::move(write)));
}

}  // namespace hanse::rpc::web3
