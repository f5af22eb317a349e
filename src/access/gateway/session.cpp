// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/gateway/session.hpp"

#include "access/gateway/roster.hpp"
#include "protocol/release_window.hpp"

namespace hanse::gateway {
namespace {

// The first byte of a frame's head (docs/internals/wire/peers.md).
enum Kind : std::uint8_t { kHello = 1, kWelcome = 2, kMessage = 3, kBye = 4 };

// In the place of a group's id, which has no slash.
constexpr std::string_view kHelloAgain = "/hello", kAcknowledgement = "/ack";

constexpr std::size_t kByeBytesMax = 500;
constexpr std::chrono::milliseconds kHandshakeMax{5000};

std::shared_ptr<const net::FrameBody> body_of(Bytes bytes) {
  return std::make_shared<const net::FrameBody>(std::make_shared<const Bytes>(std::move(bytes)));
}
Bytes head_of(Kind kind) { return {kind}; }

Cause cause_of(Refusal reason) {
  if (reason == Refusal::duplicate || reason == Refusal::itself) return Cause::redundant_session;
  if (reason == Refusal::own_node_key || reason == Refusal::two_processes) return Cause::duplicate_node_key;
  return Cause::unspecified;
}

std::shared_ptr<const net::FrameBody> revision_body(std::uint64_t revision, BytesView hello = {}) {
  Bytes bytes;
  append_be(bytes, revision);
  append(bytes, hello);
  return body_of(std::move(bytes));
}

}  // namespace

Bytes message_head(std::string_view group_id) {
  Bytes head(1 + group_id.size(), kMessage);
  std::ranges::copy(group_id, head.begin() + 1);
  return head;
}

Session::Session(Local& local, Roster& roster, std::shared_ptr<net::Link> link, std::optional<std::size_t> target)
    : local_(local), roster_(roster), link_(std::move(link)), target_(target) {}

std::string Session::describe() const { return fmt::format("{} at {}", link_->peer().subject, link_->remote()); }

SessionView Session::view() const { return {link_->session_key(), link_->role(), own_certificate(), certificate()}; }

void Session::start() {
  if (!is_dialed()) say_hello();
  link_->loop().after(kHandshakeMax, [weak = weak_from_this()] {
    const auto self = weak.lock();
    if (self && self->state_ != State::open && self->state_ != State::closed)
      self->refuse({Refusal::timeout, "the handshake timed out"});
  });
  link_->start({[self = shared_from_this()](net::Frame frame) { self->on_frame(std::move(frame)); },
                [self = shared_from_this()](const Error& why) {
                  self->state_ = State::closed;
                  self->roster_.gone(self, why);
                }});
}

void Session::judge_by(std::shared_ptr<const net::TlsContext> tls) {
  link_->loop().post([self = shared_from_this(), tls = std::move(tls)]() mutable {
    if (self->state_ == State::closed) return;
    if (const auto admitted = self->link_->judge_by(std::move(tls)); !admitted)
      self->refuse({refusal_of(admitted.error()), admitted.error().text});
  });
}

void Session::say_hello(std::optional<Refused> then) {
  acknowledged_ = local_.revision;
  local_.node.introduce(view(), [self = shared_from_this(), then = std::move(then)](Result<Bytes> hello) mutable {
    if (!hello) return self->close("this node cannot sign the handshake: " + hello.error().text);
    self->link_->send(head_of(kHello), body_of(std::move(*hello)));
    if (then) self->refuse(std::move(*then));
  });
}

void Session::on_frame(net::Frame frame) {
  const auto kind = frame.head[0];
  if (kind == kMessage && state_ == State::open)
    return on_message(as_text(BytesView(frame.head).subspan(1)), std::move(frame.body));
  if (kind == kHello && state_ == State::expects_hello) return on_hello(frame.body);
  if (kind == kWelcome && state_ == State::expects_welcome) {
    state_ = State::waits_for_roster;
    link_->pause();
    return roster_.admit(shared_from_this());
  }
  if (kind == kBye) {
    const BytesView text = BytesView(frame.body).first(std::min(frame.body.size(), kByeBytesMax));
    // Release 0.4.0 sends only the text.
    Cause cause = as_text(text).contains(kOneKeyInTwoPlaces) ? Cause::duplicate_node_key : Cause::unexplained_bye;
    if (frame.head.size() > 1) cause = cause_of(Refusal{frame.head[1]});
    return link_->close({Code::refused, fmt::format("closed by the peer: {}", as_text(text)), cause});
  }
  refuse({Refusal::broken, fmt::format("unexpected frame of kind {}", kind)});
}

void Session::on_hello(BytesView body) {
  auto hello = decode_hello(body);
  if (!hello) return refuse({Refusal::broken, hello.error().text});
  if (local_.is_own_certificate(certificate())) return on_own_certificate(hello->instance);
  auto admitted = Admission(local_.config.chain_id, local_.groups()).admit(view(), *hello, *local_.access_lists());
  if (!admitted) {
    if (admitted.error().reason == Refusal::own_node_key) roster_.note_twin(describe());
    roster_.note_candidate(*this, std::move(admitted.error().proved));
    return refuse(std::move(admitted.error()));
  }
  if (local_.is_outdated(certificate(), hello->instance))
    return refuse({Refusal::version, check_peer_features(name(), {}).error().text});
  instance_ = hello->instance;
  peer_hello_ = std::move(*hello);
  groups_ = std::move(*admitted);
  state_ = State::waits_for_roster;
  link_->pause();
  if (is_dialed())
    roster_.offer(shared_from_this());
  else
    roster_.admit(shared_from_this());
}

// This process under one of its addresses, or a copy of its folder that runs elsewhere, which is to hear of it as well.
void Session::on_own_certificate(const Instance& instance) {
  if (instance == local_.node.instance) {
    if (target_) roster_.note_itself(*target_);
    return refuse({Refusal::itself, kLeadsToItself});
  }
  roster_.note_twin(describe());
  Refused refused{Refusal::own_node_key, fmt::format("the peer uses this node's certificate: {}", kOneKeyInTwoPlaces)};
  link_->pause();
  if (is_dialed()) say_hello(std::move(refused));
  else refuse(std::move(refused));
}

void Session::proceed() {
  link_->loop().post([self = shared_from_this()] {
    if (self->state_ != State::waits_for_roster) return;
    self->say_hello();
    self->state_ = State::expects_welcome;
    self->link_->resume();
  });
}

void Session::welcome() { link_->send(head_of(kWelcome), body_of({})); }

void Session::open() {
  link_->loop().post([self = shared_from_this()] {
    if (self->state_ != State::waits_for_roster) return;
    self->state_ = State::open;
    self->link_->set_body_bytes_max(self->local_.config.frame_bytes_max);
    self->link_->resume();
  });
}

void Session::refuse(Refused refused) {
  outcome = Outcome::refused_by_us;
  roster_.note_refusal({refused.reason, fmt::format("{}: {}", describe(), refused.text)});
  dismiss(refused);
}

void Session::dismiss(const Refused& why) {
  const std::string text = why.text.substr(0, kByeBytesMax);
  link_->send(Bytes{kBye, std::to_underlying(why.reason)}, body_of(to_bytes(text)));
  link_->close({Code::refused, text, cause_of(why.reason)});
}

void Session::close(std::string why) { link_->close({Code::unreachable, std::move(why)}); }

bool Session::send(const LocalGroup* group, std::shared_ptr<const net::FrameBody> body) {
  if (group != nullptr) return link_->send(group->message_head, std::move(body));
  return link_->send(message_head({}), std::move(body), true);  // what clients say to each other can wait for consensus
}

std::vector<ProvedGroup> Session::groups() const {
  const std::lock_guard lock(groups_mutex_);
  return groups_;
}

bool Session::prove_groups() {
  const Admission admission(local_.config.chain_id, local_.groups());
  const auto admitted = admission.admit(view(), peer_hello_, *local_.access_lists(), groups());
  if (!admitted) refuse(admitted.error());
  const std::lock_guard lock(groups_mutex_);
  groups_ = admitted.value_or(std::vector<ProvedGroup>());
  return admitted.has_value();
}

// The link waits for the roster, so a peer cannot pile up work there.
void Session::on_revision(bool is_hello, BytesView body) {
  if (body.size() < sizeof(std::uint64_t))
    return refuse({Refusal::broken, "the peer's group update has no revision number"});
  if (revision_rate_.take(1, std::chrono::steady_clock::now()).count() != 0)
    return refuse({Refusal::broken, "the peer sent too many group updates"});
  std::optional<Hello> hello;
  if (is_hello) {
    auto decoded = decode_hello(body.subspan(sizeof(std::uint64_t)));
    if (!decoded) return refuse({Refusal::broken, decoded.error().text});
    hello = std::move(*decoded);
  }
  link_->pause();
  roster_.take_revision(shared_from_this(), read_be<std::uint64_t>(body.data()), std::move(hello));
}

void Session::read_on() {
  link_->loop().post([self = shared_from_this()] {
    if (self->state_ == State::open) self->link_->resume();
  });
}

void Session::take_hello(std::uint64_t revision, Hello hello) {
  if (revision > peer_revision_) {  // a short hello may overtake a long one
    peer_revision_ = revision, peer_hello_ = std::move(hello);
    if (!prove_groups()) return;
  }
  link_->send(message_head(kAcknowledgement), revision_body(revision));
  read_on();
}

void Session::take_acknowledgement(std::uint64_t revision) {
  acknowledged_ = std::max(acknowledged_, std::min(revision, announced_));
  read_on();
}

void Session::announce_groups() {
  const std::uint64_t revision = local_.revision;
  if (acknowledged_ == revision) return;
  announced_ = revision;
  local_.node.introduce(view(), [self = shared_from_this(), revision](const Result<Bytes>& hello) {
    if (hello) self->link_->send(message_head(kHelloAgain), revision_body(revision, *hello));
  });
}

// Returns false, and ends the session, if the message is the status of a release that is too old.
bool Session::check_release(BytesView message) {
  const auto features = features_in_status(message);
  if (!features) return true;
  const auto checked = check_peer_features(name(), *features);
  is_release_checked_ = checked.has_value();
  if (checked) return true;
  local_.set_outdated(certificate(), instance_);
  refuse({Refusal::version, checked.error().text});
  return false;
}

// The group that the frame names says which proved identity speaks; a group that the peer did not prove has none.
// Without a group the process speaks for itself.
void Session::on_message(std::string_view group_id, Bytes body) {
  if (group_id.empty()) return local_.processes.on_message(certificate(), std::move(body));
  if (group_id == kHelloAgain || group_id == kAcknowledgement) return on_revision(group_id == kHelloAgain, body);
  if (!is_release_checked_ && !check_release(body)) return;
  std::unique_lock lock(groups_mutex_);
  const auto found = std::ranges::find_if(groups_, [&](const auto& one) { return one.group->group_id == group_id; });
  const auto [group, from] = found == groups_.end() ? ProvedGroup() : *found;
  lock.unlock();
  if (group && group->is_member(from)) return group->on_message(from, std::move(body));
  local_.not_member_drops.fetch_add(1, std::memory_order_relaxed);
}

}  // namespace hanse::gateway
