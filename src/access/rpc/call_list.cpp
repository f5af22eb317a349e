// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/call_list.hpp"

#include <simdjson.h>

#include "base/hex.hpp"

namespace hanse::rpc {
namespace {

using simdjson::dom::element;

constexpr std::size_t kNestingMax = 2 * 2'048 + 8;  // an object and a list for each frame

struct OpenCall {
  element json;
  std::uint32_t depth = 0;
  bool is_undone = false;
};

std::string_view text_at(const element& call, std::string_view key) {
  std::string_view text;
  return call[key].get(text) == simdjson::SUCCESS ? text : std::string_view();
}

TracedCall traced_call_of(const OpenCall& open, std::uint32_t transaction) {
  const element& json = open.json;
  TracedCall call{.transaction = transaction,
                  .depth = open.depth,
                  .type = std::string(text_at(json, "type")),
                  .from = fixed_from_hex<Address::kSize>(text_at(json, "from")).value_or(Address()),
                  .value = U256::from_quantity(text_at(json, "value")).value_or(U256()),
                  .gas_used = U256::from_quantity(text_at(json, "gasUsed")).value_or(U256()).limbs[0],
                  .input = from_hex(text_at(json, "input")).value_or(Bytes()),
                  .output = from_hex(text_at(json, "output")).value_or(Bytes()),
                  .error = std::string(text_at(json, "error"))};
  if (const auto to = fixed_from_hex<Address::kSize>(text_at(json, "to"))) call.to = *to;
  call.is_undone = open.is_undone || !call.error.empty();
  return call;
}

void add_tree(const element& top, std::uint32_t transaction, std::vector<TracedCall>& calls) {
  for (std::vector<OpenCall> stack{{top}}; !stack.empty();) {
    const OpenCall open = stack.back();
    stack.pop_back();
    const bool is_undone = calls.emplace_back(traced_call_of(open, transaction)).is_undone;
    simdjson::dom::array inner;
    if (open.json["calls"].get(inner) != simdjson::SUCCESS) continue;
    const auto before = std::ssize(stack);
    for (const element one : inner) stack.push_back({one, open.depth + 1, is_undone});
    std::reverse(stack.begin() + before, stack.end());
  }
}

}  // namespace

Result<std::vector<TracedCall>> list_calls(const std::string& trace) {
  simdjson::dom::parser parser;
  element root;
  if (parser.allocate(trace.size(), kNestingMax) != simdjson::SUCCESS ||
      parser.parse(trace).get(root) != simdjson::SUCCESS)
    return fail(Code::bad_encoding, "the trace is not valid JSON");
  std::vector<TracedCall> calls;
  simdjson::dom::array transactions;
  if (root.get(transactions) != simdjson::SUCCESS) {
    add_tree(root, 0, calls);
    return calls;
  }
  std::uint32_t place = 0;
  for (const element one : transactions) {
    if (element top; one["result"].get(top) == simdjson::SUCCESS) add_tree(top, place, calls);
    ++place;
  }
  return calls;
}

}  // namespace hanse::rpc
