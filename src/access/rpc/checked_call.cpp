// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/checked_call.hpp"

#include "access/auth/audit/audit_record.hpp"
#include "access/port/sender_scope.hpp"
#include "access/rpc/confined/confined_view.hpp"

namespace hanse::rpc {
namespace {

using auth::AuditKind;
using auth::MethodClass;

constexpr std::uint64_t kGasPerUnit = 100'000;
constexpr std::uint64_t kEstimateRuns = 3;
constexpr std::uint64_t kAbortedRunCost = 100;  // For code that ran, but ended with an error that reports no gas.

// The units that a request is charged before it runs (docs/reference/access-policy.md#costs).
std::uint64_t base_cost(MethodClass method_class, bool runs_long) {
  constexpr std::uint64_t kTraceCost = 50, kHeavyCost = 5;
  const bool is_heavy = runs_long || method_class == MethodClass::send;
  if (method_class == MethodClass::trace) return kTraceCost;
  return is_heavy ? kHeavyCost : 1;
}

// Runs within the node's reply. If the node was too busy to check the signature, its thread must not check it here.
std::optional<Address> find_sender(Suite suite, EncodedTransaction transaction, const Result<Hash>& outcome) {
  if (const auto sender = port::SenderScope::find(port::SenderScope::key_of(transaction.bytes))) return sender;
  if (!outcome && (outcome.error().code == Code::pool_full || outcome.error().code == Code::invalid_signature))
    return std::nullopt;
  const auto decoded = decode_transaction(suite, std::move(transaction));
  return decoded ? std::optional(decoded->sender) : std::nullopt;
}

// A rejected transaction changes nothing and costs its sender nothing, so a flood of them must be aggregated.
void record_submission(const auth::Client& client, auth::AuditEvent event, const Result<Hash>& hash) {
  event.kind = hash ? AuditKind::change : AuditKind::denial;
  event.outcome = hash ? "ok" : "failed";
  if (hash) event.transaction = to_hex0x(*hash);
  else event.detail = hash.error().text;
  client.record(std::move(event));
}

}  // namespace

Result<void> check_message(const auth::ClientPtr& client, const auth::Action& action, std::size_t bytes,
                           std::string_view parameters) {
  if (!client) return {};
  TRY(client->admit(action, base_cost(action.access.method_class, false), bytes));
  client->finish(0);
  client->record_read(action, true, auth::abbreviate_parameters(parameters));
  return {};
}

// Checks and records transactions, and charges for gas.
struct CheckedCall::View {
  template <class Request>
  void handle(Request request, port::ReplyTo<Request> reply) const {
    node->send(std::move(request), std::move(reply));
  }

  void handle(port::SubmitTransaction request, port::ReplyTo<port::SubmitTransaction> reply) const {
    auth::AuditLog& audit = call->client_->audit_log();
    if (!call->checks_senders() && !audit.writes_ahead()) {
      submit_unverified(std::move(request), std::move(reply));
      return;
    }
    const auto decoded = decode_transaction(suite, request.transaction);
    if (const auto allowed = call->check_sender(decoded); !allowed) {
      reply(pass(allowed));
      return;
    }
    auth::AuditEvent event = event_for(decoded ? decoded->to : std::nullopt);
    if (decoded) event.sender = to_hex0x(decoded->sender);
    if (!decoded || !audit.writes_ahead()) {
      submit(std::move(request), std::move(event), std::move(reply));
      return;
    }
    auth::AuditEvent received = event;
    received.outcome = "received";
    received.transaction = to_hex0x(decoded->hash);
    call->client_->record(std::move(received));
    audit.when_durable([view = *this, request = std::move(request), event = std::move(event),
                        reply = std::move(reply)](const Result<void>& durable) mutable {
      if (durable) view.submit(std::move(request), std::move(event), std::move(reply));
      else reply(pass(durable));
    });
  }

  auth::AuditEvent event_for(const std::optional<Address>& to) const {
    return {
        .action = std::string(call->method_), .group = call->group_.value_or(""), .target = to ? to_hex0x(*to) : ""};
  }

  void submit(port::SubmitTransaction request, auth::AuditEvent event,
              port::ReplyTo<port::SubmitTransaction> reply) const {
    node->send(std::move(request),
               [call = call, event = std::move(event), reply = std::move(reply)](Result<Hash> hash) mutable {
                 record_submission(*call->client_, std::move(event), hash);
                 reply(std::move(hash));
               });
  }

  // Leaves the recovery of the sender to the node.
  void submit_unverified(port::SubmitTransaction request, port::ReplyTo<port::SubmitTransaction> reply) const {
    auto parsed = parse_transaction(suite, request.transaction);
    if (!parsed) {
      submit(std::move(request), event_for(std::nullopt), std::move(reply));
      return;
    }
    node->send(std::move(request), [call = call, suite = suite, event = event_for(parsed->tx.to),
                                    transaction = EncodedTransaction{parsed->tx.kind, std::move(parsed->tx.encoded)},
                                    reply = std::move(reply)](Result<Hash> hash) mutable {
      if (const auto sender = find_sender(suite, std::move(transaction), hash)) event.sender = to_hex0x(*sender);
      record_submission(*call->client_, std::move(event), hash);
      reply(std::move(hash));
    });
  }

  void handle(port::CallContract request, port::ReplyTo<port::CallContract> reply) const {
    send_charging(std::move(request), std::move(reply), [](const auto& result) { return result.gas_used; });
  }
  void handle(port::CreateAccessList request, port::ReplyTo<port::CreateAccessList> reply) const {
    send_charging(std::move(request), std::move(reply), [](const auto& list) { return list.gas_used * kEstimateRuns; });
  }
  void handle(port::EstimateGas request, port::ReplyTo<port::EstimateGas> reply) const {
    send_charging(std::move(request), std::move(reply), [](std::uint64_t gas) { return gas * kEstimateRuns; });
  }
  void handle(port::Simulate request, port::ReplyTo<port::Simulate> reply) const {
    send_charging(std::move(request), std::move(reply), [](const port::Simulate::Reply& result) {
      std::uint64_t gas = 0;
      for (const port::Simulate::Simulated& block : result.blocks)
        for (const std::uint64_t of_call : block.peak_gas) gas += of_call;
      return gas;
    });
  }

  template <class Request, class GasOf>
  void send_charging(Request request, port::ReplyTo<Request> reply, GasOf gas_of) const {
    node->send(std::move(request),
               [call = call, gas_of, reply = std::move(reply)](Result<typename Request::Reply> result) mutable {
                 if (result) call->extra_cost_ += gas_of(*result) / kGasPerUnit;
                 else if (result.error().code == Code::execution_failed || result.error().code == Code::refused)
                   call->extra_cost_ += kAbortedRunCost;
                 reply(std::move(result));
               });
  }

  port::Caller<port::NodePort> node;
  Suite suite;
  std::shared_ptr<CheckedCall> call;  // Shared with the request's reply.
};

std::expected<std::shared_ptr<CheckedCall>, RpcError> CheckedCall::admit(const Described& method, const Params& params,
                                                                         std::optional<std::string> group,
                                                                         int limit_code) {
  auto call = std::make_shared<CheckedCall>(params.client(), method, std::move(group));
  const auto admitted =
      call->client_->admit(call->action(), base_cost(method.access.method_class, method.runs_long), params.bytes());
  if (!admitted && admitted.error().code == Code::rate_limited)
    return refuse(limit_code, "limit exceeded: " + admitted.error().text);
  if (!admitted) return refuse(admitted.error().code == Code::refused ? kAccessDenied : kBusy, admitted.error().text);
  call->is_open_ = true;
  if (call->client_->is_recorded_read(call->action()))
    call->parameters_ = auth::abbreviate_parameters(params.all_as_json());
  return call;
}

CheckedCall::CheckedCall(auth::ClientPtr client, const Described& method, std::optional<std::string> group)
    : client_(std::move(client)),
      method_(method.name),
      access_(method.access),
      runs_long_(method.runs_long),
      group_(std::move(group)) {}

CheckedCall::~CheckedCall() { finish(); }

void CheckedCall::finish() {
  if (is_open_.exchange(false)) client_->finish(extra_cost_);
}

auth::Action CheckedCall::action() const { return {method_, access_, group_}; }

bool CheckedCall::needs_view() const {
  return client_->is_confined() || access_.method_class == MethodClass::send ||
         (runs_long_ && client_->principal().budget);
}

std::shared_ptr<const auth::Confinement> CheckedCall::confinement(Suite suite) const {
  return client_->is_confined() ? client_->principal().confinement(suite, group_.value_or("")) : nullptr;
}

port::Caller<port::NodePort> CheckedCall::view_of(port::Caller<port::NodePort> node, Suite suite) {
  node = port::owning<port::NodePort>(View{std::move(node), suite, shared_from_this()});
  auto limits = confinement(suite);
  if (!limits) return node;
  // It comes first, so that its trial runs are charged too.
  return confined_view(std::move(node), suite, std::move(limits), [self = shared_from_this()](std::string reason) {
    self->is_denied_ = true;
    self->client_->record_denial(self->action(), std::move(reason));
  });
}

bool CheckedCall::checks_senders() const {
  const auth::Role& role = *client_->caller().role;
  return !client_->is_confined() && (role.senders || role.is_confined);  // A confined view checks them itself.
}

Result<void> CheckedCall::check_sender(const Result<Transaction>& transaction) {
  if (!checks_senders()) return {};
  if (!transaction) return pass(transaction);
  auth::Action with_sender = action();
  with_sender.sender = transaction->sender;
  auto allowed = client_->authorise(with_sender);
  is_denied_ = !allowed && allowed.error().code == Code::refused;
  return allowed;
}

Reply CheckedCall::settling(Reply reply) {
  return [self = shared_from_this(), reply = std::move(reply)](Outcome outcome) mutable {
    if (outcome) self->extra_cost_ += outcome->size() / auth::kBytesPerUnit;
    self->finish();
    if (self->is_denied_ && !outcome) outcome.error().code = kAccessDenied;
    else self->client_->record_read(self->action(), outcome.has_value(), std::move(self->parameters_));
    reply(std::move(outcome));
  };
}

}  // namespace hanse::rpc
