// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Parity's trace_filter and trace_get, which select from lists of calls. There is no index of calls, so trace_filter
// executes each block of its range again, one after the other.
#include <simdjson.h>

#include <chrono>
#include <numeric>

#include "access/rpc/continuation.hpp"
#include "access/rpc/web3/errors.hpp"
#include "access/rpc/web3/handlers.hpp"
#include "codec/json_writer.hpp"

namespace hanse::rpc::web3 {
namespace {

constexpr std::chrono::seconds kTraceFilterTimeMax{10};
constexpr std::size_t kTraceFilterBytesMax = 64U << 20;

port::TraceOptions parity_calls() { return {.tracer = port::TracerKind::flat_calls, .with_parity_errors = true}; }

// Whether the call has one of the addresses at one of the JSON pointers.
bool has_address(const simdjson::dom::element& call, std::initializer_list<std::string_view> pointers,
                 const std::vector<Address>& addresses) {
  return std::ranges::any_of(pointers, [&](std::string_view pointer) {
    std::string_view text;
    if (call.at_pointer(pointer).get(text) != simdjson::SUCCESS) return false;
    const auto address = fixed_from_hex<Address::kSize>(text);
    return address && std::ranges::find(addresses, *address) != addresses.end();
  });
}

bool matches_call(const TraceFilterParam& filter, const simdjson::dom::element& call) {
  const bool from = has_address(call, {"/action/from", "/action/address"}, filter.senders);
  const bool to = has_address(call, {"/action/to", "/action/refundAddress", "/result/address"}, filter.recipients);
  if (filter.is_union && (from || to)) return true;
  return (from || filter.senders.empty()) && (to || filter.recipients.empty());
}

BlockNumber range_bound(const BlockParam& block, BlockNumber head) {
  if (const auto* number = std::get_if<BlockNumber>(&block)) return *number;
  return block == BlockParam(BlockWord::earliest) ? 0 : head;
}

struct TraceSearch {
  port::Caller<port::NodePort> node;
  TraceFilterParam filter;  // `skipped` and `count` count down
  BlockNumber first = 0, last = 0, next = 0;
  std::chrono::steady_clock::time_point deadline;
  JsonWriter found;
};

Result<void> add_matches(TraceSearch& search, const std::string& block_trace) {
  simdjson::dom::parser parser;
  simdjson::dom::array transactions;
  if (parser.parse(block_trace).get(transactions) != simdjson::SUCCESS)
    return fail(Code::internal, "the node's trace cannot be parsed");
  TraceFilterParam& filter = search.filter;
  for (const simdjson::dom::element transaction : transactions) {
    simdjson::dom::array calls;
    if (transaction["result"].get(calls) != simdjson::SUCCESS)
      return fail(Code::internal, "the node's trace has no calls");
    for (const simdjson::dom::element call : calls) {
      if (filter.count == 0U || !matches_call(filter, call)) continue;
      if (filter.skipped > 0) {
        --filter.skipped;
        continue;
      }
      search.found.raw(simdjson::minify(call));
      if (filter.count) --*filter.count;
    }
  }
  return {};
}

void search_next_block(TraceSearch search, Reply reply) {
  if (search.next > search.last || search.filter.count == 0U) {
    reply(search.found.end_array().take());
    return;
  }
  if (search.found.size() > kTraceFilterBytesMax || std::chrono::steady_clock::now() > search.deadline) {
    reply(refuse(kLimitExceeded, fmt::format("the block range is too large. Try with this block range [{:#x}, {:#x}].",
                                             search.first, std::midpoint(search.first, search.next))));
    return;
  }
  const auto node = search.node;
  port::TraceBlock request{search.next, parity_calls()};
  ++search.next;
  auto next = [search = std::move(search)](const std::string& trace, Reply reply) mutable {
    const auto added = add_matches(search, trace);
    if (added) search_next_block(std::move(search), std::move(reply));
    else reply(std::unexpected(node_error(added.error())));
  };
  node->send(std::move(request), then(std::move(reply), node_error, std::move(next)));
}

// Returns the call whose traceAddress is the JSON text `address`, or null.
Outcome find_call(const std::string& trace, const std::string& address) {
  simdjson::dom::parser parser;
  simdjson::dom::array calls;
  if (parser.parse(trace).get(calls) != simdjson::SUCCESS)
    return refuse(kInternalError, "the node's trace cannot be parsed");
  for (const simdjson::dom::element call : calls) {
    simdjson::dom::element own;
    if (call["traceAddress"].get(own) == simdjson::SUCCESS && simdjson::minify(own) == address)
      return simdjson::minify(call);
  }
  return "null";
}

}  // namespace

void trace_filter(const Group& group, Params& params, Reply reply) {
  TraceSearch search{group.node, params.trace_filter(0)};
  if (!params.ok()) {
    reply(params.refusal());
    return;
  }
  const port::GetHead request{.must_be_current = !std::holds_alternative<BlockNumber>(search.filter.last)};
  auto start = [search = std::move(search)](const port::GetHead::Reply& head, Reply reply) mutable {
    search.first = range_bound(search.filter.first, head.number);
    search.last = range_bound(search.filter.last, head.number);
    search.next = search.first;
    search.deadline = std::chrono::steady_clock::now() + kTraceFilterTimeMax;
    search.found.begin_array();
    if (search.first > search.last) reply(refuse(kInvalidParams, "invalid block range params"));
    else if (search.last > head.number) reply(refuse(kInvalidParams, "block range extends beyond current head block"));
    else search_next_block(std::move(search), std::move(reply));
  };
  group.node->send(request, then(std::move(reply), node_error, std::move(start)));
}

void trace_get(const Group& group, Params& params, Reply reply) {
  port::TraceTransaction request{params.hash(0, "transaction hash"), parity_calls()};
  JsonWriter address;
  address.begin_array();
  for (const std::string& text : params.texts(1, "trace address")) {
    const auto index = U256::from_quantity(text);
    if (index) address.raw(index->to_decimal());
    else params.refuse(fmt::format("invalid params: trace address: {}", index.error().text));
  }
  if (!params.ok()) {
    reply(params.refusal());
    return;
  }
  auto select = [address = address.end_array().take(),
                 reply = std::move(reply)](const Result<std::string>& trace) mutable {
    if (trace) reply(find_call(*trace, address));
    else reply(null_or_error(trace.error()));
  };
  group.node->send(std::move(request), std::move(select));
}

}  // namespace hanse::rpc::web3
