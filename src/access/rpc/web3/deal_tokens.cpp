// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sets ERC-20 balances and allowances for tests. Storage layouts differ, so each slot that the getter reads is
// overridden in turn with a probe value, until the getter returns that value.
#include "access/rpc/continuation.hpp"
#include "access/rpc/web3/errors.hpp"
#include "access/rpc/web3/handlers.hpp"
#include "codec/abi.hpp"

namespace hanse::rpc::web3 {
namespace {

constexpr std::size_t kSlotsMax = 100;
constexpr std::uint64_t kProbe = 0x5eed1e55;  // Unlikely as a real balance, and small enough for any token.

struct Search {
  Group group;
  port::CallContract getter;
  std::vector<Hash> slots;  // Not tried yet.
  Hash value;
  Reply reply;
};

void try_next(const std::shared_ptr<Search>& search) {  // The pending call also owns the search.
  if (search->slots.empty())
    return search->reply(refuse(kServerError, "cannot find the token's storage slot for this value"));
  const Hash slot = search->slots.back();
  search->slots.pop_back();
  port::CallContract call = search->getter;
  const Hash probe = U256(kProbe).to_be();
  call.overrides = {{.address = *call.to, .slots = {{slot, probe}}}};
  search->group.node->send(std::move(call), [search, slot, probe](Result<port::CallContract::Reply> answer) {
    if (!answer || answer->status != 0 || !equal(answer->output, probe)) return try_next(search);
    search->group.development->send(
        port::ChangeAccount{{.address = *search->getter.to, .slots = {{slot, search->value}}}},
        answer_with(std::move(search->reply), node_error, [](bool) { return "null"; }));
  });
}

void deal(const Group& group, const Address& token, BytesView getter, const Hash& value, Reply reply) {
  auto search = std::make_shared<Search>(Search{group, {.to = token, .input = to_bytes(getter)}, {}, value, {}});
  group.node->send(
      port::CreateAccessList{search->getter},
      then(std::move(reply), node_error, [search](const port::CreateAccessList::Reply& touched, Reply after) {
        for (const AccessListEntry& entry : touched.list)
          if (entry.address == search->getter.to) search->slots = entry.slots;
        if (search->slots.size() > kSlotsMax) search->slots.resize(kSlotsMax);
        search->reply = std::move(after);
        try_next(search);
      }));
}

Bytes encode_getter_call(std::string_view function, std::initializer_list<Address> of) {
  Bytes data = to_bytes(BytesView(keccak256(as_bytes(function))).first(4));
  for (const Address& address : of) append(data, U256::from_be(address).to_be());
  return data;
}

}  // namespace

void deal_tokens(const Group& group, Params& params, Reply reply) {
  const Address owner = params.address(0, "address"), token = params.address(1, "token");
  const Hash value = params.slot(2, "balance");
  if (!params.ok()) return reply(params.refusal());
  deal(group, token, encode_getter_call("balanceOf(address)", {owner}), value, std::move(reply));
}

void allow_tokens(const Group& group, Params& params, Reply reply) {
  const Address owner = params.address(0, "owner"), spender = params.address(1, "spender"),
                token = params.address(2, "token");
  const Hash value = params.slot(3, "allowance");
  if (!params.ok()) return reply(params.refusal());
  deal(group, token, encode_getter_call("allowance(address,address)", {owner, spender}), value, std::move(reply));
}

}  // namespace hanse::rpc::web3
