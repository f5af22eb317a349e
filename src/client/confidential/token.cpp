// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/confidential/token.hpp"

#include <nlohmann/json.hpp>

#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "client/requests/built_in_calls.hpp"
#include "client/requests/contract_calls.hpp"
#include "client/shell/address_book.hpp"
#include "codec/json_writer.hpp"
#include "os/poll_until.hpp"

namespace hanse::wallet {
namespace {

// A light client allows 1,024 storage reads per call, and a bucket takes about 15.
constexpr std::uint64_t kBucketsPerPage = 32, kWordsPerPage = 256;

// The token's custom errors, so that messages name them even if the user has not saved its ABI.
constexpr const char* kErrorDeclarations = R"(
  error AccessControlUnauthorizedAccount(address,bytes32); error AccountFrozen(address);
  error AlreadyRegistered(address); error AuditorRequired(); error ERC20InsufficientBalance(address,uint256,uint256);
  error EnforcedPause(); error Expired(uint64); error NotAdmitted(address); error NotFrozen(address);
  error NotRegistered(address); error NotSettler(address); error PoolFull(uint256); error ReasonRequired();
  error KeyNotApproved(bytes32); error NotSeconds(uint256);
  error SettlerRequired(); error UnknownBucket(uint64); error UnknownHold(uint256);)";

template <class Number>
Result<Number> narrow(const Result<U256>& word) {
  if (!word) return pass(word);
  if (*word > U256(std::numeric_limits<Number>::max()))
    return fail(Code::bad_encoding, "the token returned a number that is out of range");
  return static_cast<Number>(word->limbs[0]);
}

template <class Fixed>
Result<Fixed> next_bytes(abi::Reader& reader) {
  const std::string_view bytes = TRY(reader.text());
  if (bytes.size() != Fixed::kSize)
    return fail(Code::bad_encoding, "the token returned {} bytes instead of {}", bytes.size(), Fixed::kSize);
  return Fixed::of(as_bytes(bytes));
}

Result<Address> next_address(abi::Reader& reader) { return address_in(TRY(reader.number()).to_be()); }

Result<abi::List> page_in(BytesView output, std::uint64_t size) {
  auto page = abi::Reader(output).list();
  if (!page || page->size == size) return page;
  return fail(Code::bad_encoding, "the token returned {} entries instead of {}", page->size, size);
}

Result<StoredBucket> next_bucket(abi::Reader& items) {
  abi::Reader fields = TRY(items.tuple());
  StoredBucket bucket;
  bucket.id = TRY(narrow<std::uint64_t>(fields.number()));
  bucket.epoch = TRY(narrow<std::uint32_t>(fields.number()));
  bucket.credits = TRY(narrow<std::uint32_t>(fields.number()));
  bucket.is_open = !TRY(fields.number()).is_zero();
  bucket.data = TRY(next_bytes<confidential::Bucket>(fields));
  return bucket;
}

Result<StoredHold> decode_hold(std::uint64_t id, BytesView output) {
  abi::Reader fields = TRY(abi::Reader(output).tuple());
  StoredHold hold{id};
  hold.from = TRY(next_address(fields));
  if (hold.from.is_zero()) return fail(Code::not_found, "there is no active hold {}", id);
  hold.to = TRY(next_address(fields));
  hold.settler = TRY(next_address(fields));
  hold.deadline_s = TRY(narrow<std::uint64_t>(fields.number()));
  hold.epoch = TRY(narrow<std::uint32_t>(fields.number()));
  hold.encrypted = TRY(next_bytes<confidential::EncryptedAmount>(fields));
  hold.reference = TRY(fields.text());
  return hold;
}

Result<confidential::Point> registered_key(abi::Reader& fields, const Address& account) {
  const confidential::Point key = TRY(fields.number()).to_be();
  if (!key.is_zero()) return key;
  return fail(Code::not_found, "{} has no encryption key; its owner must run `hanse confidential register`",
              to_hex0x(account));
}

std::string_view without_quotes(std::string_view json) {
  return json.size() >= 2 && json.starts_with('"') ? json.substr(1, json.size() - 2) : json;
}

}  // namespace

abi::Tail id_list_of(std::span<const StoredBucket> buckets) {
  std::vector<abi::Value> ids;
  ids.reserve(buckets.size());
  for (const StoredBucket& bucket : buckets) ids.emplace_back(U256(bucket.id));
  return abi::list(ids);
}

Result<PaymentEvent> decode_payment_event(std::span<const Hash> topics, BytesView data) {
  abi::Reader fields(data);
  TRY(fields.number());  // the epoch
  const auto encrypted = TRY(next_bytes<confidential::EncryptedAmount>(fields));
  return PaymentEvent{address_in(topics[1]), address_in(topics[2]), encrypted, std::string(TRY(fields.text()))};
}

Result<void> check_reference(std::string_view text) {
  if (text.size() <= kReferenceSizeMax) return {};
  return fail(Code::bad_request, "a reference or reason can have at most {} bytes, but this one has {}",
              kReferenceSizeMax, text.size());
}

// The node's credentials are not sent to the light client.
Token::Token(const Connection& connection)
    : profile_(connection.profile),
      reader_(connection.light_url.empty() ? client::server_of(endpoint()) : net::ServerUrl{connection.light_url}),
      reader_group_(connection.light_url.empty() ? endpoint().group : ""),
      has_light_client_(!connection.light_url.empty()) {}

Result<Token> Token::open(const Connection& connection) {
  const auto group = TRY(client::connect(connection.profile.endpoint));
  Token token(connection);
  token.suite_ = group->suite();
  token.address_ = TRY(token.resolve(connection.token));
  TRY(token.pin_latest_block());
  const auto read = token.read_constants();
  if (read) return token;
  if (read.error().code != Code::execution_reverted && read.error().code != Code::bad_encoding) return pass(read);
  return fail(Code::bad_request, "{} is not a confidential token: {}", connection.token, read.error().text);
}

Result<void> Token::read_constants() {
  domain_ = TRY(read_word("domain()")).to_be();
  currency_.decimals = TRY(narrow<std::uint8_t>(read_word("decimals()")));
  const Bytes symbol = TRY(call("symbol()"));
  currency_.symbol = TRY(abi::Reader(symbol).text());
  return {};
}

Result<void> Token::pin_latest_block() {
  const bool is_native = !reader_group_.empty();
  const std::string params =
      is_native ? JsonWriter().begin_array().text(reader_group_).text("").end_array().take() : "[]";
  // A stale node still tells its block number, but refuses to read the latest state.
  const std::string token = to_hex0x(address_);
  TRY(is_native ? reader_.call("getCode",
                               JsonWriter().begin_array().text(reader_group_).text("").text(token).end_array().take())
                : reader_.call("eth_getCode", fmt::format(R"(["{}","latest"])", token)));
  Result<std::int64_t> latest;
  const auto has_caught_up = [&] {
    const auto text = reader_.call(is_native ? "getBlockNumber" : "eth_blockNumber", params);
    latest = text ? narrow<std::int64_t>(U256::from_text(without_quotes(*text))) : pass(text);
    return !latest || *latest >= sent_block_;
  };
  if (!poll_until(std::chrono::milliseconds(client::kDecidedWithinMs), has_caught_up))
    return fail(Code::timeout, "{} has not reached block {}", reader_.url(), sent_block_);
  block_ = TRY(latest);
  return {};
}

Result<Address> Token::resolve(const std::string& name) const {
  return shell::AddressBook{.endpoint = endpoint(), .accounts = profile_.accounts, .suite = suite_}.resolve(name);
}

Result<KeyPair> Token::load_signer() const {
  auto key = client::find_account(profile_.accounts, profile_.from, suite_);
  if (!key || key->suite == suite_) return key;
  return fail(Code::bad_key, "account {} and the group use different crypto suites", profile_.from);
}

Result<std::uint64_t> Token::parse_amount(std::string_view text) const {
  const U256 amount = TRY(shell::parse_tokens(text, currency_));
  if (amount.fits_u64()) return amount.limbs[0];
  return fail(Code::bad_request, "a confidential amount can be at most {}", format_amount(UINT64_MAX));
}

std::string Token::format_amount(const U256& amount) const { return shell::format_tokens(amount, currency_); }

Result<Bytes> Token::call(std::string_view signature, Arguments arguments) {
  return call_contract(address_, signature, arguments);
}

Result<Bytes> Token::call_contract(const Address& contract, std::string_view signature, Arguments arguments) {
  JsonWriter params;
  params.begin_array();
  if (!reader_group_.empty()) params.text(reader_group_);
  params.begin_object().key("to").hex(contract).key("data").hex(encode(signature, arguments)).end_object();
  params.quantity(static_cast<std::uint64_t>(block_)).end_array();
  const std::string output = TRY(reader_.call(reader_group_.empty() ? "eth_call" : "callAtBlock", params.take()));
  return from_hex(without_quotes(output));
}

Result<U256> Token::read_word(std::string_view signature, Arguments arguments) {
  return read_word_of(address_, signature, arguments);
}

Result<U256> Token::read_word_of(const Address& contract, std::string_view signature, Arguments arguments) {
  const Bytes output = TRY(call_contract(contract, signature, arguments));
  return abi::Reader(output).number();
}

Result<Auditor> Token::read_auditor() {
  const std::uint32_t epoch = TRY(narrow<std::uint32_t>(read_word("auditorEpoch()")));
  if (epoch == 0)
    return fail(Code::not_found,
                "the token has no auditor; its administrator must run `hanse confidential set-auditor`");
  const U256 key = TRY(read_word("auditorKey(uint32)", {U256(epoch)}));
  return Auditor{epoch, key.to_be()};
}

Result<confidential::Point> Token::read_key(const Address& account) {
  const Bytes output = TRY(call("accountOf(address)", {word_of(account)}));
  abi::Reader fields(output);
  return registered_key(fields, account);
}

Result<AccountState> Token::read_account(const Address& account) {
  const Bytes summary = TRY(call("accountOf(address)", {word_of(account)}));
  abi::Reader fields(summary);
  AccountState state;
  state.key = TRY(registered_key(fields, account));
  state.counter = TRY(narrow<std::uint64_t>(fields.number()));
  const std::uint64_t count = TRY(narrow<std::uint64_t>(fields.number()));
  for (std::uint64_t start = 0; start < count; start += kBucketsPerPage) {
    const std::uint64_t size = std::min(kBucketsPerPage, count - start);
    const Bytes output = TRY(call("bucketsOf(address,uint256,uint256)", {word_of(account), U256(start), U256(size)}));
    abi::List page = TRY(page_in(output, size));
    for (std::size_t i = 0; i < size; ++i) state.buckets.push_back(TRY(next_bucket(page.items)));
  }
  return state;
}

Result<std::vector<U256>> Token::read_pages(std::string_view signature, std::uint64_t count) {
  std::vector<U256> words;
  for (std::uint64_t start = 0; start < count; start += kWordsPerPage) {
    const std::uint64_t size = std::min(kWordsPerPage, count - start);
    const Bytes output = TRY(call(signature, {U256(start), U256(size)}));
    abi::List page = TRY(page_in(output, size));
    for (std::size_t i = 0; i < size; ++i) words.push_back(TRY(page.items.number()));
  }
  return words;
}

Result<std::vector<Address>> Token::read_accounts() {
  const std::uint64_t count = TRY(narrow<std::uint64_t>(read_word("registeredCount()")));
  const auto words = TRY(read_pages("registeredAccounts(uint256,uint256)", count));
  std::vector<Address> accounts;
  accounts.reserve(words.size());
  for (const U256& word : words) accounts.push_back(address_in(word.to_be()));
  return accounts;
}

Result<StoredHold> Token::read_hold(std::uint64_t id) {
  const Bytes output = TRY(call("holdOf(uint256)", {U256(id)}));
  return decode_hold(id, output);
}

Result<std::vector<StoredHold>> Token::read_holds() {
  const std::uint64_t count = TRY(narrow<std::uint64_t>(read_word("holdCount()")));
  const auto ids = TRY(read_pages("activeHolds(uint256,uint256)", count));
  std::vector<StoredHold> holds;
  for (const U256& word : ids) {
    const std::uint64_t id = TRY(narrow<std::uint64_t>(word));
    holds.push_back(TRY(read_hold(id)));
  }
  std::ranges::sort(holds, {}, &StoredHold::id);
  return holds;
}

Result<confidential::Point> Token::read_approved_key(const Address& account) {
  const auto key = read_word("approvedKey(address)", {word_of(account)});
  if (key) return key->to_be();
  if (key.error().code != Code::execution_reverted) return pass(key);
  return fail(Code::not_supported,
              "this token was deployed without the functions that replace a key; pay the balance to a new account, or "
              "have it seized");
}

Result<std::string> Token::request(std::string_view method, std::string_view parameters) {
  const std::string group = has_web3_reader() ? "" : JsonWriter().text(reader_group_).take() + ",";
  return reader_.call(method, fmt::format("[{}{}]", group, parameters));
}

Bytes Token::encode(std::string_view signature, Arguments arguments) const {
  return client::encode_call(suite_, signature, arguments);
}

Result<client::Outcome> Token::send(BytesView call_data, client::Tracking tracking) {
  client::ContractRequest request{profile_.endpoint, profile_.accounts, profile_.from};
  request.address = to_hex0x(address_);
  request.data = to_hex0x(call_data);
  request.tracking = std::move(tracking);
  request.known.push_back({.abi = kErrorDeclarations});
  // This covers every operation. With a higher limit, nodes would verify conflicting payments one at a time.
  request.gas_limit_max = 10'000'000;
  auto outcome = client::contract_send(request);
  if (outcome) sent_block_ = outcome->block_number;
  return outcome;
}

Result<std::uint64_t> Token::created_hold_id(const client::Outcome& outcome) const {
  const auto receipt = nlohmann::json::parse(outcome.receipt, nullptr, false);
  const std::string event = to_hex0x(hash_of(suite_, as_bytes("HoldCreated(uint256,address,address)")));
  const char* const member = endpoint().group.empty() ? "logs" : "logEntries";
  for (const nlohmann::json& log : receipt.contains(member) ? receipt[member] : nlohmann::json::array()) {
    const nlohmann::json topics = log.contains("topics") ? log["topics"] : nlohmann::json();
    if (topics.is_array() && topics.size() > 1 && topics[0] == event && topics[1].is_string())
      return narrow<std::uint64_t>(U256::from_quantity(topics[1].get<std::string>()));
  }
  return fail(Code::bad_encoding,
              "transaction {} was committed, but its receipt names no hold; see `hanse confidential holds`",
              outcome.transaction_hash);
}

}  // namespace hanse::wallet
