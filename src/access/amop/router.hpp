// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What AMOP decides, as a core: which client or process gets a message, whose answer counts, and what other processes
// are told of the topics here. A request goes to one subscriber: first one of the processes that have any is chosen,
// this one among them, each as likely; there, one of its clients. When that process or client is gone before it
// answered, another one gets the request, never the same again. Nothing that gets lost is missed for long: topics are
// told as numbered changes, and who lacks one asks for all; a request of which nothing is heard ends by its time-out.
// Private topics (private_topics.hpp) go only to processes that this one is connected to, that know such topics and
// that have a subscriber whose key may hear them.
#pragma once

#include <array>
#include <deque>
#include <memory>
#include <optional>

#include "access/amop/message.hpp"
#include "access/amop/paths.hpp"
#include "access/amop/private_topics.hpp"
#include "access/amop/subscriptions.hpp"
#include "base/prng.hpp"
#include "protocol/types.hpp"

namespace hanse::amop {

struct RouterLimits {
  std::size_t data_bytes_max = 16u << 20;
  std::size_t under_way_max = 10'000;  // requests that wait for an answer
  std::size_t under_way_bytes_max = 64u << 20;
  std::size_t per_receiver_max = 1'000;  // of them, handed to one client
  std::size_t per_asker_max = 1'000;     // of them, asked by one client or process
  std::size_t per_asker_bytes_max = 32u << 20;
  std::size_t unread_bytes_max = 17u << 20;       // on their way to one client
  std::size_t unread_bytes_all_max = 128u << 20;  // to all of them
  TimeMs answer_ms_max = 30'000;
  TimeMs peers_awaited_ms_max = 2'000;
  TimeMs standing_ms = 10'000;  // between two that are sent without a cause
};

struct ToProcess {  // to one that this process is connected to
  ProcessId to;
  std::shared_ptr<const Bytes> message;  // shared by all receivers of a broadcast
};
// To a client. Once it has read the message, has_read() is told.
struct RequestTo {
  ClientId to = 0;
  std::uint64_t number = 0;  // for answered()
  std::shared_ptr<const Message> message;
};
struct BroadcastTo {
  ClientId to = 0;
  std::shared_ptr<const Message> message;  // shared by all receivers
};
struct AnswerTo {            // the client that asked
  std::uint64_t number = 0;  // from request()
  Answer answer;
};
struct KeepList {  // for restore() at the next start, so that no older one comes back
  SignedList list;
};
using Effect = std::variant<ToProcess, RequestTo, BroadcastTo, AnswerTo, KeepList>;
using Effects = std::vector<Effect>;

enum class Count : std::uint8_t {  // messages: requests and broadcasts
  from_clients,
  to_clients,
  from_processes,
  to_processes,
  passed_on,
  timeout,
  no_subscriber,
  client_gone,
  not_sent,       // by this process's clients: beyond a bound
  not_read,       // broadcasts that a client did not get, because it has too much to read
  topic_refused,  // of a client
  malformed,      // from processes
  not_allowed,    // on a private topic, by clients and processes
  list_not_kept,  // of a private topic, on the disk
};
inline constexpr std::size_t kCountCount = 14;
using Counts = std::array<std::uint64_t, kCountCount>;

class Router {
 public:
  // `instance` is another number, not 0, each time the process starts. It also decides every choice.
  explicit Router(std::uint64_t instance, RouterLimits limits = {}, Identity self = {});
  void restore(SignedList list);  // before anything else

  void subscribe(ClientId client, std::vector<std::string> topics, TimeMs now, Effects& effects);  // all that it wants
  void leave(ClientId client, Effects& effects);  // nothing comes from it any more
  // One AnswerTo follows, perhaps at once, at the latest when the client leaves.
  std::uint64_t request(ClientId client, Message message, TimeMs now, Effects& effects);
  void broadcast(ClientId client, Message message, Effects& effects);
  void answered(ClientId client, std::uint64_t number, Answer answer, Effects& effects);
  void has_read(ClientId client, std::size_t data_bytes);
  // Errors: those of PrivateTopics::prove and take.
  Result<Rights> prove(ClientId client, const std::string& topic, KeyProof proof, TimeMs now, Effects& effects);
  Result<void> set_list(ClientId client, SignedList list, TimeMs now, Effects& effects);
  void adopt_list(const SignedList& list, Effects& effects);  // Like restore(), at any time.
  // One AnswerTo with the returned number follows once the connected processes have handled what was sent so far, and
  // their resulting topics are known here. It waits at most `peers_awaited_ms_max` for a process that does not respond.
  std::uint64_t await_peers(TimeMs now, Effects& effects);

  void on_peer(const ProcessId& peer, bool connected, Effects& effects);
  void on_message(const ProcessId& peer, BytesView message, TimeMs now, Effects& effects);
  void tick(TimeMs now, Effects& effects);

  const Counts& counts() const { return counts_; }
  std::size_t under_way() const { return deliveries_.size(); }

 private:
  struct Process {  // one that can be reached
    TopicsElsewhere topics;
    bool asked_for_topics = false;
    std::optional<TimeMs> got_topics;  // all of ours, when
    std::uint64_t lists = 0;           // as Standing says
    std::uint64_t lists_asked_for = 0;
    std::optional<TimeMs> asked_for_lists, got_lists;
  };
  struct Load {                              // what a party causes
    std::size_t asked = 0, asked_bytes = 0;  // its requests under way
    std::size_t held = 0;                    // requests that it was handed, if it is a client
    std::size_t unread_bytes = 0;            // on their way to it, likewise
  };
  struct Asker {
    Party party;
    std::uint64_t number = 0;  // a process's own
    auto operator<=>(const Asker&) const = default;
  };
  struct Delivery {
    std::shared_ptr<const Message> message;
    TimeMs until = 0;
    Asker asker;
    Party holder;
    std::set<ClientId> clients;  // that have or had it
    std::set<ProcessId> processes;
  };
  struct RoundTrip {
    std::set<ProcessId> pending;
    TimeMs until = 0;
  };
  using Deliveries = std::map<std::uint64_t, Delivery>;

  void on(const ProcessId& from, Standing message, TimeMs now, Effects& effects);
  void on(const ProcessId& from, Topics message, TimeMs now, Effects& effects);
  void on(const ProcessId& from, TopicsQuestion message, TimeMs now, Effects& effects);
  void on(const ProcessId& from, Request message, TimeMs now, Effects& effects);
  void on(const ProcessId& from, Response message, TimeMs now, Effects& effects);
  void on(const ProcessId& from, Returned message, TimeMs now, Effects& effects);
  void on(const ProcessId& from, Broadcast message, TimeMs now, Effects& effects);
  void on(const ProcessId& from, PassOn message, TimeMs now, Effects& effects);
  void on(const ProcessId& from, PassedOn message, TimeMs now, Effects& effects);
  void on(const ProcessId& from, Lists message, TimeMs now, Effects& effects);
  void on(const ProcessId& from, ListsQuestion message, TimeMs now, Effects& effects);

  bool is_new(const Asker& asker);
  bool may_ask(const Party& asker, const Message& message) const;
  std::uint64_t begin(Asker asker, Message message, TimeMs now, Effects& effects);
  void hand_on(Deliveries::iterator at, Effects& effects);  // to somebody who has not had it
  std::vector<ClientId> clients_for(const Delivery& delivery) const;
  std::vector<ProcessId> processes_for(const Delivery& delivery);
  void take_back(Delivery& delivery);
  void take_back_from(const Party& gone, Effects& effects);
  void end(Deliveries::iterator at, Answer answer, Effects& effects);
  void end_without(Deliveries::iterator at, std::int16_t status, Effects& effects);
  void forget(Deliveries::iterator at);
  void broadcast_here(Message message, Effects& effects);
  const Load& load_of(const Party& party) const;
  bool can_read(ClientId client, std::size_t data_bytes) const;
  void is_sent(ClientId client, std::size_t data_bytes);
  void lose(const Party& party, Effects& effects);  // it is gone, or has restarted

  void follow(const std::vector<Paths::Change>& changes, Effects& effects);
  void tell_standing(const ProcessId& process, Effects& effects);
  // `proven`: private topics whose subscribers may have changed.
  void tell_topics(Subscriptions::Change change, const std::vector<std::string>& proven, Effects& effects);
  void ask_for_topics(const ProcessId& process, Effects& effects);
  void send(const ProcessId& to, const PeerMessage& message, Effects& effects);
  void send(const ProcessId& to, std::shared_ptr<const Bytes> message, Effects& effects);

  // Private topics: router_private.cpp. Of a public one everything is allowed.
  bool may_publish(ClientId client, const std::string& topic) const;
  bool may_receive(ClientId client, const std::string& topic) const;
  bool may_publish(const ProcessId& from, const std::string& topic, const std::optional<KeyProof>& publisher);
  std::optional<KeyProof> publisher_of(const Delivery& delivery) const;
  bool has_subscriber(const ProcessId& id, const Process& process, const std::string& topic);
  bool knows_private(const ProcessId& id) const;
  bool is_private_matter(const PeerMessage& message) const;
  void look_again(const std::string& topic, Topics& news);
  void announce_list(const SignedList& list, Effects& effects);
  void end_round_trips(TimeMs now, Effects& effects);
  void ask_for_lists(const ProcessId& process, TimeMs now, Effects& effects);

  void count(Count what) { ++counts_[static_cast<std::size_t>(what)]; }

  const std::uint64_t instance_;
  const RouterLimits limits_;
  Prng prng_;
  Paths paths_;
  std::map<ProcessId, Process> processes_;  // those that paths_ reaches
  Subscriptions subscriptions_;
  PrivateTopics private_;
  std::map<std::string, KeyProof> told_private_;  // those with a subscriber here, and the proof that others have
  std::uint64_t sequence_ = 0;                    // of changes to our topics
  std::uint64_t last_number_;
  Deliveries deliveries_;  // by our own number
  std::size_t bytes_ = 0;  // of their data
  std::map<std::uint64_t, RoundTrip> round_trips_;  // Those of await_peers(), by number.
  std::map<Party, Load> loads_;
  std::size_t unread_bytes_ = 0;  // of all clients
  std::set<Asker> seen_;          // the last messages of others: none is delivered twice
  std::deque<Asker> seen_in_order_;
  std::optional<TimeMs> told_standing_;
  Counts counts_{};
};

}  // namespace hanse::amop
