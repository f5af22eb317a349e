// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/port/balancer.hpp"

namespace hanse::port {
namespace {

constexpr TimeMs kBehindMsMax = 1'000;
// A serving node that stays below the block that subscribers have seen is on a different chain.
constexpr TimeMs kSubscriptionBehindMsMax = 30'000;
constexpr std::size_t kHeldMax = 16'384;
constexpr std::string_view kStops = "this RPC service is stopping";

bool is_submission(const Head& head) {
  return head.port == PortId::node && head.request == NodeWire::index_of<SubmitTransaction>();
}

// The lost node may have forwarded the transaction, so "already known" means success and no rejection is final.
Result<EncodedReply> after_lost_submission(Suite suite, BytesView request, const Error& error) {
  if (error.code == Code::already_in_pool || error.code == Code::already_in_chain)
    if (auto submitted = tars::decode<SubmitTransaction>(request))
      if (const auto tx = decode_transaction(suite, std::move(submitted->transaction)))
        return EncodedReply{tars::encode(tx->hash)};
  return fail(Code::unreachable,
              "{}; the transaction was sent to a node and may still execute: check for its receipt, or resend the same "
              "signed transaction",
              error.text);
}

}  // namespace

Balancer::Balancer(const std::vector<GroupName>& groups, const std::vector<std::string>& nodes, std::uint64_t seed,
                   Registry& metrics, Log log)
    : log_(metrics, std::move(log)), prng_(seed) {
  CHECK(nodes.size() <= kNodesMax);
  for (const GroupName& name : groups) groups_.push_back({name});
  for (const std::string& name : nodes) nodes_.push_back({name});
}

std::size_t Balancer::place_of(const GroupName& name) {
  const std::lock_guard lock(mutex_);
  const auto place = static_cast<std::size_t>(std::ranges::find(groups_, name, &Group::name) - groups_.begin());
  if (place == groups_.size()) groups_.push_back({name});
  return place;
}

std::optional<bool> Balancer::is_running(std::size_t group) {
  const std::lock_guard lock(mutex_);
  std::optional<bool> runs;
  for (std::size_t node = 0; node < nodes_.size(); ++node)
    if (const auto target = target_at(node, groups_[group])) runs = runs.value_or(false) || !target->state.is_stopped;
  return runs;
}

GroupPorts Balancer::ports(std::size_t group, WithoutNode without_node) {
  return remote([this, group, without_node](EncodedCall encoded, RawReply reply) {
    // A subscription's calls are made for all subscribers, not for the client that came first.
    if (const CallId* id = CallScope::current(); id && without_node == WithoutNode::fail) encoded.head.id = *id;
    dispatch(
        std::make_unique<Call>(Call{std::move(encoded), std::move(reply), group, without_node, CallLog::Clock::now()}));
  });
}

std::optional<Balancer::Target> Balancer::target_at(std::size_t node, const Group& group) const {
  const Node& at = nodes_[node];
  const auto place = static_cast<std::size_t>(std::ranges::find(at.hosted, group.name) - at.hosted.begin());
  if (place >= at.states.size()) return std::nullopt;
  return Target{node, static_cast<std::uint16_t>(place), at.states[place]};
}

std::optional<Balancer::Target> Balancer::choose(const Call& call) const {
  const Group& group = groups_[call.group];
  const auto rank = [&](const Target& one) { return std::pair(one.state.is_serving, one.node == group.node); };
  std::optional<Target> best;
  for (std::size_t node = 0; node < nodes_.size(); ++node) {
    const auto target = call.lost_at[node] ? std::nullopt : target_at(node, group);
    if (!target || target->state.is_stopped) continue;
    if (target->state.number < std::max(call.not_before, node == group.node ? 0 : group.shown)) continue;
    if (!best || rank(*target) > rank(*best)) best = target;
  }
  return best;
}

std::optional<Error> Balancer::why_not_held(Call& call) {
  if (is_stopped_) return Error{Code::unreachable, std::string(kStops)};
  const Group& group = groups_[call.group];
  bool all_up = true, is_hosted = false, is_behind = false, runs = false;
  for (std::size_t node = 0; node < nodes_.size(); ++node) {
    const auto target = target_at(node, group);
    all_up &= !nodes_[node].states.empty();
    is_hosted |= target.has_value();
    runs |= target && !target->state.is_stopped;
    is_behind |= target && !call.lost_at[node] && target->state.is_serving;
  }
  const bool waits = call.without_node == WithoutNode::wait;
  if (all_up && !is_hosted)
    return fail(Code::group_not_found, "no node at this site hosts group {} with the {} crypto suite", group.name.id,
                group.name.suite == Suite::sm ? "sm" : "standard")
        .error();
  if (all_up && !runs && !waits)
    return fail(Code::group_not_found, "group {} is stopped at this site", group.name.id).error();
  if (held_.size() >= kHeldMax || (!waits && !is_behind))
    return fail(Code::unreachable, "no node is available for group {} at this site; try another site or retry later",
                group.name.id)
        .error();
  call.behind_since_ms = is_behind ? std::optional(call.behind_since_ms.value_or(now_ms_)) : std::nullopt;
  if (is_behind && now_ms_ - *call.behind_since_ms >= (waits ? kSubscriptionBehindMsMax : kBehindMsMax))
    return fail(Code::unreachable, "the remaining nodes of group {} at this site have not reached block {}",
                group.name.id, std::max(group.shown, call.not_before))
        .error();
  if (waits) call.not_before = std::max(call.not_before, group.shown);
  return std::nullopt;
}

void Balancer::dispatch(CallPtr call) {
  std::unique_lock lock(mutex_);
  if (std::string& id = call->encoded.head.id.text; id.empty()) id = fmt::format("{:012x}", prng_.below(1ull << 48));
  const auto target = is_stopped_ ? std::nullopt : choose(*call);
  if (!target) {
    auto error = why_not_held(*call);
    if (!error) return held_.push_back(std::move(call));
    lock.unlock();
    return finish(*call, "none", std::unexpected(std::move(*error)));
  }
  groups_[call->group].node = target->node;
  const auto channel = nodes_[target->node].channel;
  lock.unlock();
  EncodedCall encoded = call->encoded;
  encoded.head.group = target->group;
  const RequesterScope scope(call->requester);
  channel->call(std::move(encoded.head), std::move(encoded.body), encoded.timeout_ms,
                [this, call = std::move(call), node = target->node](Result<EncodedReply> result) mutable {
                  on_answer(std::move(call), node, std::move(result));
                });
}

void Balancer::on_answer(CallPtr call, std::size_t node, Result<EncodedReply> result) {
  const auto failed_with = [&result](Code code) { return !result && result.error().code == code; };
  {
    const std::lock_guard lock(mutex_);
    Group& group = groups_[call->group];
    if (result) group.shown = std::max(group.shown, result->number);
    const bool is_transient =
        failed_with(Code::unreachable) || failed_with(Code::rate_limited) || failed_with(Code::timeout);
    if (is_transient && call->without_node == WithoutNode::wait && !is_stopped_) {
      call->not_before = std::max(call->not_before, group.shown);
      return held_.push_back(std::move(call));
    }
  }
  if (!failed_with(Code::unreachable)) return finish(*call, nodes_[node].name, std::move(result));
  call->lost_at.set(node);
  dispatch(std::move(call));
}

void Balancer::finish(Call& call, std::string_view node, Result<EncodedReply> result) {
  const Head& head = call.encoded.head;
  if (!result && call.lost_at.any() && is_submission(head)) {
    std::unique_lock lock(mutex_);
    const Suite suite = groups_[call.group].name.suite;
    lock.unlock();
    result = after_lost_submission(suite, *call.encoded.body, result.error());
  }
  log_.record(head, node, call.began, result);
  if (!result && is_site_failure(result.error().code) && head.port == PortId::node)
    result.error().text += fmt::format(" (call {})", head.id.text);
  const CallScope scope(&head.id);
  const RequesterScope requester_scope(call.requester);
  call.reply(std::move(result));
}

void Balancer::dispatch_held() {
  std::unique_lock lock(mutex_);
  std::vector<CallPtr> held = std::exchange(held_, {});
  lock.unlock();
  for (CallPtr& call : held) dispatch(std::move(call));
}

void Balancer::node_up(std::size_t node, std::shared_ptr<Channel> channel, std::vector<GroupName> hosted) {
  const std::lock_guard lock(mutex_);
  nodes_[node].channel = std::move(channel);
  nodes_[node].hosted = std::move(hosted);
}

void Balancer::set_states(std::size_t node, std::vector<GroupState> states, std::vector<GroupName> hosted) {
  {
    const std::lock_guard lock(mutex_);
    if (!nodes_[node].channel || states.size() != (hosted.empty() ? nodes_[node].hosted : hosted).size()) return;
    if (!hosted.empty()) nodes_[node].hosted = std::move(hosted);
    nodes_[node].states = std::move(states);
  }
  dispatch_held();
}

void Balancer::node_down(std::size_t node) {
  std::unique_lock lock(mutex_);
  const auto channel = std::exchange(nodes_[node].channel, nullptr);
  nodes_[node].states.clear();
  lock.unlock();
  if (channel) channel->close("lost the link to the node");
}

void Balancer::advance(TimeMs passed_ms) {
  {
    const std::lock_guard lock(mutex_);
    now_ms_ += passed_ms;
  }
  dispatch_held();
}

void Balancer::stop() {
  {
    const std::lock_guard lock(mutex_);
    is_stopped_ = true;
  }
  for (std::size_t node = 0; node < nodes_.size(); ++node) node_down(node);
  dispatch_held();
}

}  // namespace hanse::port
