// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/proof/describe_proof.hpp"

#include <fmt/chrono.h>

#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "codec/abi_view.hpp"
#include "codec/json_writer.hpp"
#include "codec/tars.hpp"
#include "protocol/payment_id.hpp"

namespace hanse::proof {
namespace {

std::string quoted(BytesView bytes) {
  std::string text;
  for (const char c : printable(as_text(bytes))) text += c == '"' ? "\\\"" : std::string(1, c);
  return '"' + text + '"';
}

// Formats the bytes as text if they are printable, and otherwise as hex.
std::string shown(BytesView bytes) {
  return printable(as_text(bytes)) == as_text(bytes) ? quoted(bytes) : to_hex0x(bytes);
}

struct TableRow {  // docs/internals/storage/keys.md
  std::vector<std::string> values;
  static void fields(auto& self, auto&& field) { field(1, self.values); }
};

std::string describe_fact(std::monostate, const Proven& proven) {
  const std::optional<Hash>& other = proven.block.extra.ethereum_hash;
  return fmt::format("Block {} has hash {}{}.\n", proven.block.header.number, to_hex0x(proven.block.hash),
                     other ? "; its Web3 hash is " + to_hex0x(*other) : "");
}

std::string describe_fact(const ProvenAccount& fact, const Proven& proven) {
  const Account& account = fact.account;
  std::string words = fmt::format("After block {}, account {} ", proven.block.header.number, to_hex0x(fact.address));
  const bool has_code = account.code_hash != hash_of_nothing(proven.config.suite);
  if (!account.exists) words += "did not exist: it had no balance, code or storage, and its nonce was 0.\n";
  else
    words += fmt::format("had a balance of {} wei, nonce {} and {}.\n", account.balance.to_decimal(), account.nonce,
                         has_code ? "code hash " + to_hex0x(account.code_hash) : "no code");
  for (const auto& [slot, value] : fact.slots)
    words += fmt::format("Storage slot {} contained {} (decimal {}).\n", U256::from_be(slot).to_quantity(),
                         to_hex0x(value), U256::from_be(value).to_decimal());
  return words;
}

bool is_payment(const ProvenRow& fact) {
  return fact.table == kPaymentTable && fact.row.size() == Address::kSize + Hash::kSize;
}

std::string describe_payment(const ProvenRow& fact, const Proven& proven) {
  const BytesView row = fact.row;
  std::string words = fmt::format("After block {}, account {} had {}used the payment ID whose hash is {}.\n",
                                  proven.block.header.number, to_hex0x(row.first(Address::kSize)),
                                  fact.value ? "" : "not ", to_hex0x(row.last(Hash::kSize)));
  const auto record = decode_payment_record(fact.value).value_or(std::nullopt);
  if (!record) return words;
  return words + fmt::format("Its transaction is {} in block {}, and its status is {}.\n",
                             to_hex0x(record->transaction), record->block_number, name_of(record->outcome));
}

std::string describe_fact(const ProvenRow& fact, const Proven& proven) {
  if (is_payment(fact)) return describe_payment(fact, proven);
  std::string words = fmt::format("After block {}, table {} had {} row with key {}.\n", proven.block.header.number,
                                  quoted(as_bytes(fact.table)), fact.value ? "a" : "no", shown(fact.row));
  if (fact.row.size() == sizeof(std::int64_t) && shown(fact.row).starts_with("0x"))
    words += fmt::format("If the table has numeric keys, this is key {}.\n",
                         static_cast<std::int64_t>(read_be<std::uint64_t>(fact.row.data()) ^ std::uint64_t{1} << 63));
  if (!fact.value) return words + "The result is the same if the table does not exist or has another key type.\n";
  words += fmt::format("The row contained {}.\n", shown(*fact.value));
  if (const auto row = tars::decode<TableRow>(*fact.value);
      row && !row->values.empty() && tars::encode(*row) == *fact.value) {
    std::vector<std::string> values;
    for (const std::string& value : row->values) values.push_back(shown(as_bytes(value)));
    words += fmt::format("If the table has fields, their values are {}.\n", fmt::join(values, ", "));
  }
  return words;
}

// The events of the contract library's tokens and their holder list. Only scalars are indexed, and none has a list.
constexpr std::string_view kTokenEvents = R"(
event Transfer(address indexed from, address indexed to, uint256 value)
event Approval(address indexed owner, address indexed spender, uint256 value)
event PaymentReference(string ref)
event ReferencedTransfer(address indexed from, address indexed to, uint256 amount, string ref)
event ForcedTransfer(address indexed from, address indexed to, uint256 amount, string reason)
event FrozenSet(address indexed account, bool frozen, string reason)
event AdmissionSet(address indexed account, bool admitted)
event Paused(address account)
event Unpaused(address account)
event RoleGranted(bytes32 indexed role, address indexed account, address indexed sender)
event RoleRevoked(bytes32 indexed role, address indexed account, address indexed sender)
event ConfidentialTransfer(address indexed from, address indexed to, uint32 epoch, bytes amount, string ref)
event Deposited(address indexed account, uint64 amount)
event Withdrawn(address indexed account, uint64 amount)
event Seized(address indexed account, address indexed to, uint64 amount, string reason))";

std::string value_text(const abi::View& value) {
  using enum abi::Type::Kind;
  if (value.type().kind == unsigned_int) return U256::from_be(value.word()).to_decimal();
  if (value.type().kind == boolean) return value.int64() != 0 ? "true" : "false";
  return value.type().kind == string ? quoted(value.bytes()) : to_hex0x(value.bytes());
}

// Returns nothing unless the log fits the event.
std::optional<std::string> decode_event(const abi::Declaration& event, const LogEntry& log, Suite suite) {
  if (log.topics.size() != event.topic_count() || log.topics[0] != hash_of(suite, as_bytes(event.signature())))
    return {};
  std::vector<abi::Type> members = event.inputs.children;
  std::erase_if(members, std::mem_fn(&abi::Type::is_indexed));
  const abi::Type data_type = abi::tuple_type(std::move(members)).value();
  if (abi::validate(data_type, log.data).defect != abi::Defect::none) return {};
  std::string text = fmt::format("  Decoded by its signature, this is {}, with\n", event.name);
  std::size_t topic = 1, member = 0;
  for (const abi::Type& input : event.inputs.children) {
    if (input.is_indexed && abi::validate(input, log.topics[topic]).defect != abi::Defect::none) return {};
    const abi::View value =
        input.is_indexed ? abi::View(input, log.topics[topic++]) : abi::View(data_type, log.data).item(member++);
    text += fmt::format("    {} {}\n", input.name, value_text(value));
  }
  return text;
}

std::string describe_log(const LogEntry& log, std::size_t place, Suite suite) {
  static const auto kEvents = abi::parse_declarations(kTokenEvents).value();
  std::string words = fmt::format("Event {} was emitted by {}, with\n", place, to_hex0x(log.address));
  for (const Hash& topic : log.topics) words += fmt::format("  topic {}\n", to_hex0x(topic));
  words += fmt::format("  data {}\n", to_hex0x(log.data));
  for (const abi::Declaration& event : kEvents) words += decode_event(event, log, suite).value_or("");
  return words;
}

std::string describe_fact(const ProvenTransaction& fact, const Proven& proven) {
  const Transaction& tx = fact.transaction;
  std::string words =
      fmt::format("Transaction {} is at index {} in block {}.\n{} sent it {}, with a value of {} wei and {}.\n",
                  to_hex0x(tx.hash), fact.index, proven.block.header.number, to_hex0x(tx.sender),
                  tx.to ? "to " + to_hex0x(*tx.to) : "to create a contract", tx.value.to_decimal(),
                  tx.input.empty() ? "no input" : "input " + to_hex0x(tx.input));
  if (!fact.receipt) return words + "This proof does not show whether it succeeded; use a receipt proof for that.\n";
  const auto& logs = fact.receipt->logs;
  words += fact.receipt->succeeded ? fmt::format("It succeeded and emitted {} event(s).\n", logs.size())
                                   : "It failed: no value was transferred, and its changes were reverted.\n";
  for (std::size_t place = 0; place < logs.size(); ++place)
    if (!fact.log || place == *fact.log) words += describe_log(logs[place], place, proven.config.suite);
  return words;
}

void write_fact(JsonWriter& json, std::monostate) { json.key("kind").text("block"); }

void write_fact(JsonWriter& json, const ProvenAccount& fact) {
  const auto& [nonce, balance, storage_root, code_hash, exists] = fact.account;
  json.key("kind").text("account").key("address").hex(fact.address).key("exists").boolean(exists);
  json.key("balance").text(balance.to_decimal()).key("nonce").number(nonce);
  json.key("code_hash").hex(code_hash).key("storage_root").hex(storage_root).key("slots").begin_array();
  for (const auto& [slot, value] : fact.slots)
    json.begin_object().key("slot").hex(slot).key("value").hex(value).end_object();
  json.end_array();
}

void write_fact(JsonWriter& json, const ProvenRow& fact) {
  json.key("kind").text("row").key("table").text(fact.table).key("row").hex(fact.row).key("value");
  fact.value ? json.hex(*fact.value) : json.null();
  const auto record = is_payment(fact) ? decode_payment_record(fact.value).value_or(std::nullopt) : std::nullopt;
  if (!record) return;
  json.key("payment").begin_object().key("status").text(name_of(record->outcome));
  json.key("transaction").hex(record->transaction).key("block_number").number(record->block_number);
  json.key("digest").hex(record->digest).end_object();
}

void write_fact(JsonWriter& json, const ProvenTransaction& fact) {
  const Transaction& tx = fact.transaction;
  json.key("kind").text(fact.log ? "event" : fact.receipt ? "receipt" : "transaction");
  json.key("index").number(std::uint64_t{fact.index}).key("hash").hex(tx.hash).key("from").hex(tx.sender).key("to");
  tx.to ? json.hex(*tx.to) : json.null();
  json.key("value").text(tx.value.to_decimal()).key("input").hex(tx.input);
  if (!fact.receipt) return;
  json.key("succeeded").boolean(fact.receipt->succeeded);
  json.key("cumulative_gas_used").number(fact.receipt->cumulative_gas_used).key("logs").begin_array();
  for (const LogEntry& log : fact.receipt->logs) {
    json.begin_object().key("address").hex(log.address).key("topics").begin_array();
    for (const Hash& topic : log.topics) json.hex(topic);
    json.end_array().key("data").hex(log.data).end_object();
  }
  json.end_array();
  if (fact.log) json.key("log").number(std::uint64_t{*fact.log});
}

}  // namespace

std::string describe_proven(const Proven& proven) {
  const auto& [config, block, fact] = proven;
  std::string words = std::visit([&](const auto& one) { return describe_fact(one, proven); }, fact);
  constexpr TimeMs kYear10000 = 253'402'300'800'000;
  const bool is_genesis_block = is_genesis(block.header);
  words +=
      fmt::format("\nBlock {} of group {} on chain {} was created on {:%F at %T} UTC, according to {}.\n",
                  block.header.number, printable(config.group_id), printable(config.chain_id),
                  fmt::gmtime(static_cast<std::time_t>(std::min(block.header.timestamp_ms, kYear10000 - 1) / 1000)),
                  is_genesis_block ? "the genesis" : "its sealer");
  if (is_genesis_block) return words + "It is the genesis block, which has the state imported from the old chain.";
  if (block.old_chain_id) return words + "It was imported from the old chain, and the genesis commits to its hash.";
  words += fmt::format("It was signed by a quorum, {} of {} sealer(s):\n", block.signers.size(), config.sealers.size());
  for (const NodeIndex signer : block.signers) words += fmt::format("  {}\n", to_hex(config.sealers[signer].node));
  words += config.epoch == 0 ? "These sealers are listed in the genesis."
                             : fmt::format(
                                   "The sealer set follows from {} change(s) since the genesis, each signed by a "
                                   "quorum of the previous set.",
                                   config.epoch);
  if (consensus_of(config) == ConsensusKind::raft)
    words += "\nThe group runs Raft, so this proof assumes that all its sealers are honest.";
  return words;
}

std::string facts_json(const Proven& proven) {
  const auto& [config, block, fact] = proven;
  JsonWriter json;
  json.begin_object().key("chain").text(config.chain_id).key("group").text(config.group_id);
  json.key("epoch").number(config.epoch).key("block").begin_object().key("number").number(block.header.number);
  json.key("hash").hex(block.hash).key("ethereum_hash");
  block.extra.ethereum_hash ? json.hex(*block.extra.ethereum_hash) : json.null();
  json.key("time_ms").number(block.header.timestamp_ms).key("state_root").hex(block.header.state_root);
  json.key("signers").begin_array();
  for (const NodeIndex signer : block.signers) json.text(to_hex(config.sealers[signer].node));
  json.end_array().end_object().key("fact").begin_object();
  std::visit([&](const auto& one) { write_fact(json, one); }, fact);
  return json.end_object().end_object().take();
}

std::string fingerprint_of(std::string_view canonical_genesis) {
  return to_hex(sha256(as_bytes(canonical_genesis))).substr(0, 40);
}

}  // namespace hanse::proof
