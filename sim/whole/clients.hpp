// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Clients of the simulated chain. Each has an account, sends signed transactions to nodes of its choice (transfers, a
// deployment, contract calls, wrong ones), waits for receipts, sends again what was not answered, and reads. What it is
// told and shown goes to the ChainWatch. One of them is a rogue that sends two transactions for one nonce to two nodes.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "codec/abi.hpp"
#include "protocol/transaction.hpp"
#include "sim/whole/governors.hpp"
#include "sim/whole/node.hpp"
#include "sim/whole/schedule.hpp"
#include "sim/whole/vote_watch.hpp"

namespace hanse::whole {

class World;

class Clients {
 public:
  explicit Clients(World& world);
  const std::vector<Address>& addresses() const { return addresses_; }   // to be funded
  Committee first_committee();                                           // without governors where the group is open
  void start();
  void send_last();                          // each one more, once everything has healed
  std::optional<std::string> still_waiting() const;   // for what; none: everything sent was answered

 private:
  struct Sent {
    EncodedTransaction encoded;
    Hash hash;
    TimeUs at = 0;
    Address sender;
    std::uint64_t nonce = 0;
  };
  struct Client {
    std::size_t number = 0;
    KeyPair key;
    TransactionKind kind = TransactionKind::web3;
    bool rogue = false;
    bool governs = false;  // changes the group's configuration or takes part in its votes, and nothing else
    std::uint64_t sent_count = 0;            // web3: the next nonce
    std::vector<Sent> open;
    std::optional<Hash> deployment;
    std::optional<Address> contract;         // of its deployment, once told
  };
  void act(std::size_t number);
  void send_new(Client& client);
  Address add_governing();
  void govern(Client& client);
  void take_part(Client& client);
  void ask_about_committee(Node& node);
  void send_rivals(Client& client);
  void send_invalid(Client& client);
  void send_overdue(Client& client);
  void submit(Client& client, const Sent& sent);
  void submitted(std::size_t client, const Hash& hash, const Result<Hash>& reply);
  void check_remembered(NodeNumber node, const Sent& sent, int repeats);
  void told(std::size_t client, const Hash& hash);
  std::shared_ptr<const ledger::LedgerView> newest_view() const;
  void check_proof(NodeNumber node, const ledger::LedgerView& view, const Address& address,
                   const state::Account& account);
  void read(Client& client);
  Transaction next_transaction(Client& client);
  Transaction next_change(Client& client);
  Transaction next_rotation_change(Client& client, const std::string& node);
  std::optional<Transaction> next_return(Client& client);
  Transaction setting_of(Client& client, std::string_view key, std::uint64_t value) const;
  Transaction call_of(Client& client, std::uint32_t contract, std::string_view signature,
                      std::initializer_list<abi::Value> arguments) const;
  Transaction transfer_of(const Client& client, std::uint64_t nonce, std::uint64_t amount) const;
  Sent sign(const Client& client, const Transaction& tx) const;
  std::optional<NodeNumber> some_node();
  BlockNumber block_limit() const;

  World& world_;
  std::vector<Client> clients_;
  std::vector<Address> addresses_;
  std::optional<Governors> governors_;       // the last clients, in a governed group
  std::vector<Sent> repeats_;                // a few that were sent, to be sent again
  std::map<std::pair<NodeNumber, std::uint64_t>, BlockNumber> seen_;   // head by node and life: reads never go back
};

}  // namespace hanse::whole
