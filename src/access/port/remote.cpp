// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/port/remote.hpp"

#include "access/port/sender_scope.hpp"

namespace hanse::port {
namespace {

constexpr TimeMs kAnswerWithinMs = 120'000;  // A trace may queue for 60 s and run for 60 s.
constexpr TimeMs kAfterWaitMs = 5'000;       // Added to a request's own timeout.
constexpr TimeMs kSubmitWithinMs = 15'000;   // a node gives up after 10 s

constexpr std::string_view kNodeRequests[] = {
    "SubmitTransaction", "WaitReceipt",      "GetTransaction",   "GetBlock",        "GetBlockReceipts", "GetHead",
    "CallContract",      "EstimateGas",      "GetAccount",       "GetStorage",      "GetLogs",          "GetGroupInfo",
    "GetStatus",         "TraceTransaction", "TraceBlock",       "TraceCall",       "CreateAccessList", "WaitBlocks",
    "WaitTransactions",  "GetPool",          "Simulate",         "GetPendingBlock", "GetUsage",         "GetProof",
    "GetStorageValues",  "GetRetention",     "GetContractPaths", "ReadExport",      "GetPayment"};
static_assert(std::size(kNodeRequests) == std::tuple_size_v<NodePort>);

// Added to the number of a request that uses fields which the nodes of some releases would skip. Those nodes reject
// the unknown number instead of returning a wrong result.
constexpr std::uint16_t kExtendedRequest = 0x100;
// Added instead to the number of a confined call, because some nodes that accept kExtendedRequest would skip the list
// of allowed functions.
constexpr std::uint16_t kConfinedRequest = 0x200;

bool is_extended(const BlockOverride& block, const std::vector<AccountOverride>& accounts) {
  return block.blob_base_fee ||
         std::ranges::any_of(accounts, [](const auto& account) { return account.move_precompile_to.has_value(); });
}

template <class Request>
bool is_extended(const Request& request) {
  [[maybe_unused]] const auto has_extended = [](const auto& list) {
    return std::ranges::any_of(list, [](const auto& item) { return is_extended(item); });
  };
  if constexpr (std::same_as<Request, CallContract>)
    return !request.authorizations.empty() || !request.path.empty() || is_extended(request.block, request.overrides);
  else if constexpr (std::same_as<Request, GetAccount>) return !request.path.empty();
  else if constexpr (std::same_as<Request, Simulate>) return has_extended(request.blocks);
  else if constexpr (std::same_as<Request, Simulate::Block>)
    return is_extended(request.block, request.overrides) || has_extended(request.calls);
  else if constexpr (requires { request.call; }) return is_extended(request.call);
  else return false;
}

template <class Request>
bool is_confined(const Request& request) {
  if constexpr (std::same_as<Request, CallContract>) return request.is_confined;
  else if constexpr (requires { request.call; }) return is_confined(request.call);
  else return false;
}

Head without_extension(Head head) {
  if (head.request >= kConfinedRequest) head.request -= kConfinedRequest;
  else if (head.request >= kExtendedRequest) head.request -= kExtendedRequest;
  return head;
}

// Carry a SenderScope between processes. The node sends the sender only on request.
struct SubmitForSender {
  SubmitTransaction request;
  bool wants_sender = false;
  static void fields(auto& self, auto&& field) {
    SubmitTransaction::fields(self.request, field);
    field(2, self.wants_sender);
  }
};
struct HashAndSender {
  Hash hash;
  std::optional<Address> sender;
  static void fields(auto& self, auto&& field) { field(0, self.hash), field(1, self.sender); }
};

template <class PortWire>
struct Encoder {
  template <class Request>
  void handle(const Request& request, ReplyTo<Request> reply) {
    EncodedCall call{PortWire::template head_of<Request>(), PortWire::body_of(request), kAnswerWithinMs};
    if constexpr (requires { request.timeout_ms; }) call.timeout_ms = request.timeout_ms + kAfterWaitMs;
    if (is_confined(request)) call.head.request += kConfinedRequest;
    else if (is_extended(request)) call.head.request += kExtendedRequest;
    transport(std::move(call), decoding(std::move(reply)));
  }
  void handle(SubmitTransaction request, ReplyTo<SubmitTransaction> reply) {
    const std::uint64_t key = SenderScope::key_of(request.transaction.bytes);
    const SubmitForSender submit{std::move(request), true};
    transport({PortWire::template head_of<SubmitTransaction>(), PortWire::body_of(submit), kSubmitWithinMs},
              decoding<HashAndSender>([key, reply = std::move(reply)](const Result<HashAndSender>& result) mutable {
                const SenderScope scope(key, result ? result->sender : std::nullopt);
                reply(result ? Result<Hash>(result->hash) : pass(result));
              }));
  }
  Transport transport;
};

bool is_well_formed(const TraceOptions& options) {
  return options.tracer <= TracerKind::vm_trace && std::ranges::all_of(options.tracers, [](const NamedTracer& one) {
           return one.options.tracer != TracerKind::several && is_well_formed(one.options);
         });
}

template <class Request>
bool is_well_formed(const Request& request) {
  if constexpr (std::same_as<Request, SubmitTransaction>) return request.transaction.kind <= TransactionKind::web3;
  if constexpr (std::same_as<Request, WaitBlocks>)
    return request.above >= 0 && request.above < std::numeric_limits<BlockNumber>::max();
  if constexpr (std::same_as<Request, GetLogs>) return request.first >= 0 && request.limit <= GetLogs().limit;
  if constexpr (std::same_as<Request, GetProof>) {
    const auto* row = std::get_if<proof::RowClaim>(&request.claim);
    const auto* account = std::get_if<proof::AccountClaim>(&request.claim);
    return (!row || row->table.size() <= proof::kTableBytesMax) &&
           (!account || account->slots.size() <= proof::kSlotsMax);
  }
  if constexpr (requires { request.options; }) return is_well_formed(request.options);
  return true;
}

struct Checker {
  template <class Request>
  void handle(Request request, ReplyTo<Request> reply) {
    if (!is_well_formed(request)) return reply(fail(Code::bad_request, "a request field is out of range"));
    if constexpr (requires { request.options; })
      if (!runs_scripts && has_script(request.options))
        return reply(fail(Code::refused,
                          "JavaScript tracers are disabled on the node; set [rpc] javascript_tracers = yes there too"));
    group.node->send(std::move(request), std::move(reply));
  }
  void handle(GetProblems request, ReplyTo<GetProblems> reply) { group.health->send(request, std::move(reply)); }

  const GroupPorts& group;
  bool runs_scripts = false;
};

void submit_for_sender(Checker& checker, SubmitTransaction request, RawReply reply) {
  const std::uint64_t key = SenderScope::key_of(request.transaction.bytes);
  checker.handle(std::move(request),
                 [key, reply = encoding<HashAndSender>(std::move(reply))](const Result<Hash>& hash) mutable {
                   if (hash) reply(HashAndSender{*hash, SenderScope::find(key)});
                   else reply(pass(hash));
                 });
}

}  // namespace

GroupPorts remote(const Transport& transport) {
  return {owning<NodePort>(Encoder<NodeWire>{transport}), owning<HealthPort>(Encoder<HealthWire>{transport})};
}

void serve(const GroupPorts& group, bool runs_scripts, const Head& head, BytesView body, RawReply reply) {
  Checker checker{group, runs_scripts};
  if (reply && head.port == PortId::node && head.request == NodeWire::index_of<SubmitTransaction>()) {
    if (auto submit = tars::decode<SubmitForSender>(body); submit && submit->wants_sender) {
      submit_for_sender(checker, std::move(submit->request), std::move(reply));
      return;
    }
  }
  if (head.port == PortId::health) HealthWire::serve(checker, head, body, std::move(reply));
  else NodeWire::serve(checker, without_extension(head), body, std::move(reply));
}

GroupPorts encoded(GroupPorts group) {
  return remote([group = std::move(group)](const EncodedCall& call, RawReply reply) {
    serve(group, true, call.head, *call.body, std::move(reply));
  });
}

std::string_view request_name(const Head& head) {
  if (head.port == PortId::health) return "GetProblems";
  const std::size_t index = without_extension(head).request;
  return head.port == PortId::node && index < std::size(kNodeRequests) ? kNodeRequests[index] : "unknown";
}

}  // namespace hanse::port
