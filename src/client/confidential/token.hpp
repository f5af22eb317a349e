// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A ConfidentialToken contract as a client sees it. Every read uses the pinned block, so results that take several
// calls are consistent while the chain advances. An object serves one thread.
#pragma once

#include "access/sdk/client.hpp"
#include "client/confidential/spend_plan.hpp"
#include "client/shell/amount.hpp"
#include "client/shell/profile.hpp"
#include "codec/abi.hpp"

namespace hanse::wallet {

struct Connection {
  shell::Profile profile;
  std::string token;      // An address or a contract's name.
  std::string light_url;  // If set, all state is read from this light client. Transactions still go to the node.
};

struct Auditor {
  std::uint32_t epoch = 0;
  confidential::Point key;
};

struct AccountState {
  confidential::Point key;
  std::uint64_t counter = 0;  // The number of the owner's spends so far.
  std::vector<StoredBucket> buckets;
};

struct StoredHold {
  std::uint64_t id = 0;
  Address from, to, settler;
  std::uint64_t deadline_s = 0;
  std::uint32_t epoch = 0;
  confidential::EncryptedAmount encrypted;
  std::string reference;
  std::optional<std::uint64_t> amount = {};  // Unset until a key has decrypted it.
};

// The data of a ConfidentialTransfer event.
struct PaymentEvent {
  Address from, to;
  confidential::EncryptedAmount encrypted;
  std::string reference;
};
constexpr std::string_view kPaymentEvent = "ConfidentialTransfer(address,address,uint32,bytes,string)";
// Requires three topics. Errors: bad_encoding.
Result<PaymentEvent> decode_payment_event(std::span<const Hash> topics, BytesView data);

inline U256 word_of(BytesView bytes) { return U256::from_be(bytes); }
inline Address address_in(const Hash& word) { return Address::of(BytesView(word).last(Address::kSize)); }
abi::Tail id_list_of(std::span<const StoredBucket> buckets);

// Fails with bad_request unless the token accepts the text as a reference or a reason.
Result<void> check_reference(std::string_view text);

class Token {
 public:
  using Arguments = std::initializer_list<abi::Value>;

  // Connects and pins the latest block. Errors: bad_request (it is not a confidential token), and those of the node.
  static Result<Token> open(const Connection& connection);

  // Pins the latest block, after waiting for the block of the last transaction that send() committed.
  Result<void> pin_latest_block();

  bool has_light_client() const { return has_light_client_; }
  BlockNumber block() const { return block_; }
  Suite suite() const { return suite_; }
  const Address& address() const { return address_; }
  const Hash& domain() const { return domain_; }
  const shell::Currency& currency() const { return currency_; }
  const client::Endpoint& endpoint() const { return profile_.endpoint; }

  Result<Address> resolve(const std::string& name) const;           // Accepts what AddressBook accepts.
  Result<KeyPair> load_signer() const;                              // Loads the key of the profile's account.
  Result<std::uint64_t> parse_amount(std::string_view text) const;  // Converts whole tokens to base units.
  std::string format_amount(const U256& amount) const;              // Converts back, and appends the symbol.

  Result<U256> read_word(std::string_view signature, Arguments arguments = {});
  Result<U256> read_word_of(const Address& contract, std::string_view signature, Arguments arguments);
  Result<Auditor> read_auditor();                                // Errors: not_found (none is appointed).
  Result<confidential::Point> read_key(const Address& account);  // Errors: not_found (it is not registered).
  Result<AccountState> read_account(const Address& account);     // Errors: not_found (it is not registered).
  Result<std::vector<Address>> read_accounts();
  Result<StoredHold> read_hold(std::uint64_t id);  // Errors: not_found (it is not active).
  Result<std::vector<StoredHold>> read_holds();
  // Fails with not_supported if the token was deployed before keys could be replaced.
  Result<confidential::Point> read_approved_key(const Address& account);
  // Sends a request to the port that state is read from, and returns the result as JSON. On the FISCO BCOS port, the
  // group is inserted before `parameters`, which are JSON values without the brackets.
  Result<std::string> request(std::string_view method, std::string_view parameters);
  bool has_web3_reader() const { return reader_group_.empty(); }

  Bytes encode(std::string_view signature, Arguments arguments = {}) const;
  // Sends from the profile's account and waits for the block. Errors: those of client::contract_send().
  Result<client::Outcome> send(BytesView call_data, client::Tracking tracking = {});
  Result<std::uint64_t> created_hold_id(const client::Outcome& outcome) const;

 private:
  explicit Token(const Connection& connection);

  Result<void> read_constants();
  Result<Bytes> call(std::string_view signature, Arguments arguments = {});
  Result<Bytes> call_contract(const Address& contract, std::string_view signature, Arguments arguments);
  // Calls a function that returns a range of a list of words, until it has `count` words.
  Result<std::vector<U256>> read_pages(std::string_view signature, std::uint64_t count);

  shell::Profile profile_;
  sdk::JsonRpcClient reader_;
  std::string reader_group_;  // Empty if `reader_` has the Web3 API.
  bool has_light_client_ = false;
  Suite suite_ = Suite::standard;
  Address address_;
  Hash domain_;
  shell::Currency currency_;
  BlockNumber block_ = 0, sent_block_ = 0;
};

}  // namespace hanse::wallet
