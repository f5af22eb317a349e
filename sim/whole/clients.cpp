// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/whole/clients.hpp"

#include "base/hex.hpp"
#include "codec/abi.hpp"
#include "codec/tars.hpp"
#include "protocol/payment_id.hpp"
#include "protocol/ports/accepted_risks.hpp"
#include "protocol/rotation.hpp"
#include "protocol/settings.hpp"
#include "protocol/system_contracts.hpp"
#include "sim/whole/contracts.hpp"
#include "sim/whole/world.hpp"

namespace hanse::whole {
namespace {

// The simulator looks for what goes wrong after risky changes, so admission must let them through.
void accept_all_risks(Transaction& tx) {
  if (can_change_group(tx)) append_accepted_risks(tx.input, {Risk::outage, Risk::data_loss, Risk::irreversible});
}

constexpr TimeUs kOverdue = 500'000;
constexpr std::uint32_t kReceiptMs = 3'000;
constexpr std::uint32_t kSystemConfig = 0x1000, kConsensus = 0x1003;

KeyPair account_key(Suite suite, std::size_t number) {
  SecretKey secret;
  secret.bytes[30] = 7;
  secret.bytes[31] = static_cast<std::uint8_t>(number + 1);
  return *KeyPair::from_secret(suite, secret);
}

}  // namespace

Clients::Clients(World& world) : world_(world) {
  const Suite suite = world.plan().config.suite;
  for (std::size_t number = 0; number < 4; ++number) {
    const bool native = suite == Suite::sm || number % 2 == 1;
    clients_.push_back({number, account_key(suite, number), native ? TransactionKind::native : TransactionKind::web3, number >= 2 && world.plan().load.rival_percent > 0});
    addresses_.push_back(address_of(suite, clients_.back().key.public_key));
  }
  if (!world.plan().is_governed()) {
    if (world.plan().load.change_percent > 0) add_governing();
    return;
  }
  std::vector<Address> people;
  while (people.size() < Governors::kPeople) people.push_back(add_governing());
  governors_.emplace(world, std::move(people));
}

Address Clients::add_governing() {
  const Suite suite = world_.plan().config.suite;
  clients_.push_back({.number = clients_.size(), .key = account_key(suite, clients_.size()), .kind = TransactionKind::native, .governs = true});
  return addresses_.emplace_back(address_of(suite, clients_.back().key.public_key));
}

Committee Clients::first_committee() { return governors_ ? governors_->first_committee() : Committee{}; }

void Clients::start() {
  for (Client& client : clients_)
    world_.schedule().after(between(world_.prng(), 1'000, world_.plan().load.interval), [this, number = client.number] { act(number); });
}

std::optional<NodeNumber> Clients::some_node() {
  const NodeNumber first = world_.prng().below(world_.nodes().size());
  for (NodeNumber i = 0; i < world_.nodes().size(); ++i) {
    const NodeNumber node = (first + i) % world_.nodes().size();
    if (world_.nodes()[node]->up()) return node;
  }
  return std::nullopt;
}

BlockNumber Clients::block_limit() const {
  const auto& blocks = world_.chain().blocks();
  const BlockNumber head = blocks.empty() ? 0 : blocks.rbegin()->first;
  return head + static_cast<BlockNumber>(world_.plan().config.block_limit_span) * 3 / 4;
}

void Clients::act(std::size_t number) {
  Client& client = clients_[number];
  Prng& prng = world_.prng();
  const LoadPlan& load = world_.plan().load;
  send_overdue(client);
  if (client.governs) {
    if (client.open.size() < (governors_ ? 4u : 1u)) governors_ ? take_part(client) : govern(client);
  } else if (!world_.healed()) {
    const auto percent = [&](int share) { return prng.chance(static_cast<std::uint64_t>(share), 100); };
    if (percent(load.invalid_percent)) send_invalid(client);
    if (percent(load.repeat_percent) && !repeats_.empty()) submit(client, repeats_[prng.below(repeats_.size())]);
    if (client.rogue) send_rivals(client);
    else if (client.open.size() < static_cast<std::size_t>(load.open_max)) send_new(client);
  }
  read(client);
  const TimeUs interval = client.governs && governors_ ? load.governing_interval : load.interval;
  world_.schedule().after(between(prng, interval / 2, interval * 3 / 2), [this, number] { act(number); });
}

void Clients::send_new(Client& client) {
  const Sent sent = sign(client, next_transaction(client));
  ++client.sent_count;
  client.open.push_back(sent);
  if (repeats_.size() < 64) repeats_.push_back(sent);
  submit(client, sent);
}

Transaction Clients::call_of(Client& client, std::uint32_t contract, std::string_view signature,
                             std::initializer_list<abi::Value> arguments) const {
  Transaction tx = transfer_of(client, client.sent_count++, 0);
  tx.value = {};
  tx.gas_limit = 0;                          // what the group allows, which may be little
  tx.to = built_in(contract);
  tx.input = to_bytes(BytesView(hash_of(world_.plan().config.suite, as_bytes(signature))).first(4));
  append(tx.input, abi::encode(arguments));
  accept_all_risks(tx);
  return tx;
}

Transaction Clients::setting_of(Client& client, std::string_view key, std::uint64_t value) const {
  return call_of(client, kSystemConfig, "setValueByKey(string,string)", {key, std::to_string(value)});
}

Transaction Clients::next_rotation_change(Client& client, const std::string& node) {
  Prng& prng = world_.prng();
  const auto newest = newest_view();
  const auto has = [&](std::string_view key) { return !newest || hanse::setting_of(newest->config(), key); };
  for (const std::string_view key : {kAllowRotation, kPeriodKey, kRotationFlag})
    if (!has(kRotationFlag) && !has(key)) return setting_of(client, key, 1);
  switch (prng.below(4)) {
    case 0:
      return setting_of(client, kSeatsKey, prng.below(6));
    case 1:
      return setting_of(client, kPeriodKey, prng.below(5));
    case 2:
      return setting_of(client, kTurnKey, prng.below(300));
    default:
      return call_of(client, kConsensus, "setTermWeight(string,uint256)", {node, U256(prng.below(9))});
  }
}

// Some of it in vain.
Transaction Clients::next_change(Client& client) {
  Prng& prng = world_.prng();
  const std::string node = to_hex(world_.keys()[prng.below(world_.keys().size())].public_key);
  if (world_.plan().rotates && prng.chance(1, 2)) return next_rotation_change(client, node);
  const auto set = [&](std::string_view key, std::uint64_t value) { return setting_of(client, key, value); };
  if (!world_.plan().config.features.has(Feature::state_trie) && prng.chance(1, 6)) return set("feature_state_trie", 1);
  switch (prng.below(12)) {
    case 0: return call_of(client, kConsensus, "remove(string)", {node});
    case 1: return call_of(client, kConsensus, "addObserver(string)", {node});
    case 2: return call_of(client, kConsensus, "setWeight(string,uint256)", {node, U256(prng.between(0, 4))});
    case 3: return set("tx_count_limit", prng.below(10));
    case 4: return set("consensus_leader_period", prng.below(4));
    case 5: return set("tx_gas_limit", prng.between(100'000, 2'500'000));
    case 6: return set("web3_chain_id", world_.plan().config.web3_chain_id + prng.below(2));
    default: return call_of(client, kConsensus, "addSealer(string,uint256)", {node, U256(prng.between(1, 3))});
  }
}

std::shared_ptr<const ledger::LedgerView> Clients::newest_view() const {
  std::shared_ptr<const ledger::LedgerView> newest;
  for (const auto& node : world_.nodes())
    if (node->up() && (!newest || node->host().view()->head().number > newest->head().number)) newest = node->host().view();
  return newest;
}

// Who was removed follows no further, and some transactions wait for the limits that they knew: at the end all are
// level.
std::optional<Transaction> Clients::next_return(Client& client) {
  const auto newest = newest_view();
  if (!newest) return std::nullopt;
  const GroupConfig &now = newest->config(), &first = world_.plan().config;
  if (now.tx_gas_limit != first.tx_gas_limit) return setting_of(client, "tx_gas_limit", first.tx_gas_limit);
  if (now.web3_chain_id != first.web3_chain_id) return setting_of(client, "web3_chain_id", first.web3_chain_id);
  for (const KeyPair& key : world_.keys())
    if (!is_member(now, key.public_key)) return call_of(client, kConsensus, "addObserver(string)", {to_hex(key.public_key)});
  return std::nullopt;
}

void Clients::govern(Client& client) {
  const auto change_percent = static_cast<std::uint64_t>(world_.plan().load.change_percent);
  std::optional<Transaction> tx;
  if (world_.healed()) tx = next_return(client);
  else if (world_.prng().chance(change_percent, 100)) tx = next_change(client);
  if (!tx) return;
  client.open.push_back(sign(client, *tx));
  submit(client, Sent(client.open.back()));
}

// One of them has a contract that calls others for whoever asks.
void Clients::take_part(Client& client) {
  const auto newest = newest_view();
  if (!newest) return;
  Client& last = clients_.back();
  Transaction tx = transfer_of(client, client.sent_count++, 0);
  tx.value = {};
  tx.gas_limit = 0;  // what the group allows
  std::optional<Deed> deed;
  if (&client == &last && !client.deployment) {
    tx.to.reset();
    tx.input = forwarder_code();
  } else {
    auto request = governors_->next(client.number + Governors::kPeople - clients_.size(), *newest, last.contract);
    if (!request) return;
    tx.to = request->to;
    tx.input = std::move(request->input);
    accept_all_risks(tx);
    deed = std::move(request->deed);
    world_.trace("client {}: {}", client.number, text_of(*deed));
  }
  client.open.push_back(sign(client, tx));
  const Sent sent = client.open.back();
  if (deed) world_.chain().committee().asked(sent.hash, std::move(*deed));
  else client.deployment = sent.hash;
  submit(client, sent);
}

void Clients::send_last() {
  for (Client& client : clients_)
    if (!client.rogue) {
      client.open.push_back(sign(client, transfer_of(client, client.sent_count++, 1)));
      submit(client, client.open.back());
    }
}

// Two transactions, one nonce: at most one of them may ever run.
void Clients::send_rivals(Client& client) {
  const auto node = some_node();
  if (!node) return;
  std::uint64_t nonce = ++client.sent_count / 3;
  if (client.kind == TransactionKind::web3) {
    const auto row = world_.nodes()[*node]->host().view()->get(state::account_key(addresses_[client.number]));
    if (!row) return;
    nonce = *row ? tars::decode<state::Account>(**row).value().nonce : 0;
  }
  // Every other time, they are one payment that a forgetful client has signed twice.
  const bool shares_id = client.sent_count % 2 == 0;
  for (std::uint64_t amount = 1; amount <= 2; ++amount) {
    Transaction tx = transfer_of(client, shares_id ? nonce + amount - 1 : nonce, amount);
    if (shares_id) add_payment_tag({U256(client.sent_count / 4).to_be()}, tx);
    submit(client, sign(client, tx));
  }
}

void Clients::send_invalid(Client& client) {
  Prng& prng = world_.prng();
  Transaction tx = transfer_of(client, client.sent_count + prng.below(3), 5);
  if (prng.chance(1, 4)) tx.chain_id = 1;
  if (prng.chance(1, 4)) tx.block_limit = 0;
  if (prng.chance(1, 4)) tx.gas_limit = 1ull << 40;
  Sent sent = sign(client, tx);
  Bytes& bytes = sent.encoded.bytes;
  bytes[prng.below(bytes.size())] ^= static_cast<std::uint8_t>(1 + prng.below(255));
  if (prng.chance(1, 8)) bytes.resize(prng.below(bytes.size()));
  submit(client, sent);
}

void Clients::send_overdue(Client& client) {
  for (std::size_t i = 0; i < client.open.size(); ++i) {
    if (world_.schedule().now() - client.open[i].at < kOverdue) continue;
    client.open[i].at = world_.schedule().now();
    submit(client, Sent(client.open[i]));
  }
}

void Clients::submit(Client& client, const Sent& sent) {
  const auto node = some_node();
  if (!node) return;
  world_.trace("client {} sends {} to node {}", client.number, to_hex(sent.hash).substr(0, 8), *node);
  Node& at = *world_.nodes()[*node];
  const auto alive = [this, node = *node, life = at.life()] {
    return world_.nodes()[node]->up() && world_.nodes()[node]->life() == life;
  };
  at.ask(port::SubmitTransaction{sent.encoded},
         [this, alive, node = *node, number = client.number, sent](Result<Hash> reply) {
           if (!alive()) return;
           submitted(number, sent.hash, reply);
           if (reply && *reply == sent.hash && !clients_[number].rogue) check_remembered(node, sent, 3);
         });
  at.ask(port::WaitReceipt{sent.hash, kReceiptMs}, [this, alive, node = *node,
                                                    number = client.number](Result<port::TransactionView> reply) {
    if (!alive() || !reply) return;
    world_.trace("client {} is told of {} nonce {}: {}", number, to_hex(reply->transaction.hash).substr(0, 8),
                 reply->transaction.nonce,
                 reply->receipt ? fmt::format("{} {}", reply->receipt->status, reply->receipt->message) : "nothing");
    world_.chain().told(node, *world_.nodes()[node]->host().view(), *reply);
    told(number, reply->transaction.hash);
  });
}

// Every answer of a node includes a transaction that it has accepted, also while its block is being written. Only one
// seed in five asks, and only if nothing can make the pool drop the transaction.
void Clients::check_remembered(NodeNumber node, const Sent& sent, int repeats) {
  const Plan& plan = world_.plan();
  if (plan.seed % 5 != 1 || plan.is_governed() || plan.load.change_percent > 0) return;
  if (sent.encoded.kind != TransactionKind::web3) return;
  Node& at = *world_.nodes()[node];
  const auto row = at.host().view()->get(state::account_key(sent.sender));
  if (!row || !*row || tars::decode<state::Account>(**row).value().nonce < sent.nonce) return;
  const auto alive = [&at, life = at.life()] { return at.up() && at.life() == life; };
  at.ask(port::GetTransaction{sent.hash}, [this, alive, node, sent](Result<port::TransactionView> found) {
    if (alive() && !found && found.error().code == Code::not_found)
      world_.violations().add("accepted", "node {} does not know {}", node, to_hex(sent.hash).substr(0, 8));
  });
  at.ask(port::GetAccount{sent.sender}, [=, this](Result<port::GetAccount::Reply> account) {
    if (!alive() || !account) return;
    if (account->pending_nonce <= sent.nonce)
      world_.violations().add("accepted", "node {} offers the accepted nonce {} again", node, sent.nonce);
    if (repeats > 0) check_remembered(node, sent, repeats - 1);
  });
}

// A native transaction that is refused may never run any more: its block limit has passed. Others are sent again.
void Clients::submitted(std::size_t number, const Hash& hash, const Result<Hash>& reply) {
  Client& client = clients_[number];
  if (reply) return;
  world_.trace("client {} is refused {}: {}", number, to_hex(hash).substr(0, 8), reply.error().text);
  const Code code = reply.error().code;
  if (client.rogue && code == Code::nonce_used) world_.probes().hit(Probe::rival_refused);
  const bool is_blocked = code == Code::sender_frozen || code == Code::sender_abolished;
  if (client.kind == TransactionKind::native &&
      (code == Code::block_limit_failed || code == Code::nonce_used || is_blocked))
    std::erase_if(client.open, [&](const Sent& sent) { return sent.hash == hash; });
}

void Clients::told(std::size_t number, const Hash& hash) {
  Client& client = clients_[number];
  if (client.deployment == hash) client.contract = world_.chain().told_of(hash)->receipt->contract_address;
  std::erase_if(client.open, [&](const Sent& sent) { return sent.hash == hash; });
}

std::optional<std::string> Clients::still_waiting() const {
  for (const Client& client : clients_)
    if (!client.open.empty())
      return fmt::format("client {} for {}", client.number, to_hex(client.open.front().hash).substr(0, 8));
  return std::nullopt;
}

Transaction Clients::transfer_of(const Client& client, std::uint64_t nonce, std::uint64_t amount) const {
  Transaction tx;
  tx.kind = client.kind;
  tx.to = addresses_[(client.number + amount) % addresses_.size()];
  tx.value = U256(amount);
  tx.gas_limit = 100'000;
  tx.gas_price = tx.max_priority_fee = world_.plan().config.gas_price;
  if (tx.kind == TransactionKind::native) {
    tx.type = 2;
    tx.nonce_text = fmt::format("{} of {}", nonce, client.number);
    tx.block_limit = block_limit();
  } else {
    tx.type = 2;
    tx.nonce = nonce;
    tx.chain_id = world_.plan().config.web3_chain_id;
  }
  return tx;
}

Transaction Clients::next_transaction(Client& client) {
  Prng& prng = world_.prng();
  Transaction tx = transfer_of(client, client.sent_count, 1 + prng.below(3));
  if (!client.deployment && client.sent_count == 1) {
    tx.to.reset();
    tx.value = {};
    tx.gas_limit = 2'500'000;
    tx.input = client.number == 0 ? token_code() : hash_keeper_code();
    client.deployment = sign(client, tx).hash;
  } else if (client.contract && prng.chance(1, 2)) {
    tx.value = {};
    tx.to = client.contract;
    tx.gas_limit = prng.chance(1, 10) ? 30'000 : 300'000;   // now and then too little
    const auto amount = prng.chance(1, 10) ? ~0ull : prng.below(100);
    tx.input = token_transfer(addresses_[prng.below(addresses_.size())], amount);
  }
  if (client.sent_count % 3 == 2 && tx.gas_limit > 30'000)  // Every fourth of these has expired.
    add_payment_tag({U256(client.sent_count).to_be(), client.sent_count % 4 == 3 ? 1U : 0U}, tx);
  return tx;
}

Clients::Sent Clients::sign(const Client& client, const Transaction& tx) const {
  const GroupConfig& config = world_.plan().config;
  Bytes bytes = tx.kind == TransactionKind::web3
                    ? sign_web3_transaction(client.key, tx)
                    : sign_native_transaction(client.key, tx, config.chain_id, config.group_id);
  Sent sent{{tx.kind, std::move(bytes)}, {}, world_.schedule().now(), addresses_[client.number], tx.nonce};
  sent.hash = decode_transaction(config.suite, sent.encoded.kind, sent.encoded.bytes)->hash;
  return sent;
}

void Clients::check_proof(NodeNumber node, const ledger::LedgerView& view, const Address& address,
                          const state::Account& account) {
  const auto header = view.header(view.head().number);
  const auto nodes = header ? commitment::account_proof(*view.tries(), address) : pass(header);
  if (!nodes && nodes.error().code == Code::io) return;
  const auto proved =
      nodes ? proof::account_in(view.config().suite, header->header.state_root, address, *nodes) : pass(nodes);
  if (!proved || proved->nonce != account.nonce || proved->balance != account.balance)
    world_.violations().add("proof", "node {}, block {}: {}", node, view.head().number,
                            proved ? "another account" : proved.error().text);
}

void Clients::read(Client& client) {
  const auto number = some_node();
  if (!number) return;
  Node& node = *world_.nodes()[*number];
  const auto view = node.host().view();
  const BlockNumber head = view->head().number;
  world_.chain().shown(*number, head, view->head().header);
  BlockNumber& seen = seen_[{*number, node.life()}];
  if (head < seen) world_.violations().add("reads", "node {} shows block {} after {}", *number, head, seen);
  seen = head;
  const Address& address = addresses_[world_.prng().below(addresses_.size())];
  if (const auto row = view->get(state::account_key(address))) {
    const state::Account account = *row ? tars::decode<state::Account>(**row).value() : state::Account{};
    world_.chain().read_account(*number, head, address, account.nonce, account.balance);
    if (view->tries()) check_proof(*number, *view, address, account);
  }
  if (governors_ && client.governs) ask_about_committee(node);
  if (client.number != 0 || !client.contract) return;
  node.ask(port::CallContract{address, client.contract, {}, token_balance_of(address), 200'000, {}},
           [this, node = *number, address, contract = *client.contract](Result<port::CallContract::Reply> reply) {
             if (!reply || reply->status != 0 || reply->output.size() != 32) return;
             const Hash slot = token_slot(world_.plan().config.suite, address);
             world_.chain().read_slot(node, reply->block, contract, slot, U256::from_be(reply->output));
           });
}

void Clients::ask_about_committee(Node& node) {
  Governors::Question question = governors_->next_question(*node.host().view());
  node.ask(port::CallContract{addresses_.front(), question.to, {}, std::move(question.input), 1'000'000, {}},
           [this, node = node.number(), proposal = question.proposal](Result<port::CallContract::Reply> reply) {
             if (reply && reply->status == 0)
               world_.chain().committee().told(node, reply->block, proposal, std::move(reply->output));
           });
}

}  // namespace hanse::whole
