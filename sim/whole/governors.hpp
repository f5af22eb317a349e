// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Generates the requests of a governed group's users: they propose, vote, withdraw, delegate signing, sign with node
// keys and try to bypass the committee. Users are current, past or future governors, except the last, who never
// governs.
#pragma once

#include "sim/whole/deeds.hpp"
#include "storage/ledger/ledger_view.hpp"

namespace hanse::whole {

class World;

class Governors {
 public:
  static constexpr std::size_t kPeople = 7;
  Governors(World& world, std::vector<Address> accounts) : world_(world), accounts_(std::move(accounts)) {}
  Committee first_committee();

  struct Request {
    Address to;
    Bytes input;
    Deed deed;
  };
  // `forwarder`: a contract that passes calls on (contracts.hpp), once there is one.
  std::optional<Request> next(std::size_t person, const ledger::LedgerView& view,
                              const std::optional<Address>& forwarder);

  // For reads: what a node is asked, and the id that it is about; none: the committee.
  struct Question {
    Address to;
    Bytes input;
    std::optional<std::uint64_t> proposal;
  };
  Question next_question(const ledger::LedgerView& view);

 private:
  using Proposal = precompiled::CommitteeProposal;

  std::optional<Request> next_return(std::size_t person, const ledger::LedgerView& view);
  Request propose(std::size_t person);
  Request vote(std::size_t person, const ledger::LedgerView& view);
  Request let_sign(std::size_t person);
  Request suspend(std::size_t person, const ledger::LedgerView& view);
  Request new_committee(std::size_t person, const ledger::LedgerView& view);
  Request go_past(std::size_t person, const ledger::LedgerView& view, const std::optional<Address>& forwarder);

  Request request(std::size_t person, Propose what) const;
  Request request(std::size_t person, CastVote what) const;
  Request request(std::size_t person, const precompiled::SealersAct& act,
                  const std::vector<std::size_t>& signers) const;
  Request withdraw(std::size_t person, std::uint64_t id) const;
  Request count_again(std::size_t person, std::uint64_t id) const;
  Bytes call_of(std::string_view signature, std::initializer_list<abi::Value> arguments) const;

  Change next_change();
  Address some_candidate();
  std::string some_node();
  std::uint64_t some_id(const ledger::LedgerView& view);

  World& world_;
  const std::vector<Address> accounts_;
};

}  // namespace hanse::whole
