// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The positional parameters of one call, read by place and type. The first one that is wrong or absent is remembered and
// the reader answers with an empty value, so that a handler reads all it needs and asks once:
//   const Hash hash = params.hash(0, "transaction hash");
//   if (!params.ok()) return reply(params.refusal());
// Values are copied out: nothing is borrowed from the request once the handler has returned.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "access/rpc/answer.hpp"
#include "base/hex.hpp"
#include "protocol/ports/development_port.hpp"

namespace simdjson::dom {
class array;
class element;
class object;
}

namespace hanse::auth {
class Client;  // access/auth/client.hpp
}

namespace hanse::rpc {

enum class BlockWord : std::uint8_t { latest, pending, safe, finalized, earliest };
using BlockParam = std::variant<BlockWord, BlockNumber, Hash>;   // Ethereum's block parameter, EIP-1898 included

struct LogFilterParam {
  std::optional<Hash> block;                      // or a range
  BlockParam first = BlockWord::latest, last = BlockWord::latest;
  std::vector<Address> addresses;
  std::vector<std::vector<Hash>> topics;
};

// Ethereum's call object. The optional fields are those that the client set.
struct TransactionParam {
  port::CallContract call;
  std::optional<std::uint64_t> nonce, gas_limit;
  std::optional<U256> gas_price, max_fee, max_tip;
  std::optional<std::uint64_t> type;
};

struct TraceFilterParam {
  BlockParam first = BlockWord::latest, last = BlockWord::latest;
  std::vector<Address> senders, recipients;  // an empty list matches all
  bool is_union = false;                     // a match in one of two lists is enough
  std::uint64_t skipped = 0;
  std::optional<std::uint64_t> count;
};

struct SimulationParam {
  port::Simulate simulation;
  bool full = false;  // with transactions, else their hashes
};

struct TraceCallParam {  // what a call that is traced finds instead
  std::vector<port::AccountOverride> accounts;
  port::BlockOverride block;
  std::optional<std::uint64_t> transaction_index;
};

class Params {
 public:
  // Outlived by `array`; null: none were sent. `bytes`: of the request, or its share of a batch.
  explicit Params(const simdjson::dom::array* array, std::size_t bytes = 0, bool in_batch = false);

  void skip(std::size_t count) { skipped_ += count; }  // places count from behind them
  void accept_paths(Suite suite) { path_suite_ = suite; }  // log filters may then name contracts by their BFS paths
  // Sets or returns who sent the request. Null means that no access policy applies.
  void set_client(std::shared_ptr<auth::Client> client) { client_ = std::move(client); }
  const std::shared_ptr<auth::Client>& client() const { return client_; }
  std::size_t size() const;
  std::size_t bytes() const { return bytes_; }
  std::string all_as_json() const;             // Empty if none were sent.
  bool in_batch() const { return in_batch_; }  // with other requests, whose answers wait for this one's
  bool starts_with_number() const;
  bool has(std::size_t place) const;              // sent, and not null

  std::string text(std::size_t place, std::string_view name);
  bool boolean_or(std::size_t place, std::string_view name, bool absent);   // also 0 and 1, as FISCO BCOS's C library has it
  std::int64_t integer(std::size_t place, std::string_view name);
  std::uint64_t quantity(std::size_t place, std::string_view name);       // "0x1f", or a JSON number
  Bytes bytes(std::size_t place, std::string_view name);                  // hex, 0x or not
  Hash hash(std::size_t place, std::string_view name) { return fixed<32>(place, name); }
  Address address(std::size_t place, std::string_view name) { return fixed<20>(place, name); }
  Hash slot(std::size_t place, std::string_view name);                    // a quantity or up to 32 bytes, left-padded
  BlockParam block_or_latest(std::size_t place, std::string_view name);
  port::BlockRef block_ref(std::size_t place, std::string_view name);     // latest where it is absent
  bool is_pending(std::size_t place);  // the block that is to come, where it can be told apart
  port::CallContract contract_call(std::size_t place);                    // Ethereum's call object
  std::vector<port::AccountOverride> state_override(
      std::size_t place);  // geth's "state override set"; empty when absent
  port::BlockOverride block_override(std::size_t place);
  SimulationParam simulation(std::size_t place);  // but for the block
  LogFilterParam log_filter(std::size_t place);
  // Or absent. `with_scripts`: the client may send a tracer of its own.
  port::TraceOptions trace_options(std::size_t place, bool with_scripts, bool of_call = false);
  TraceCallParam trace_call_options(std::size_t place);  // what only a call has, of the same object
  TransactionParam transaction(std::size_t place);
  TraceFilterParam trace_filter(std::size_t place);
  std::vector<AccessListEntry> slots_by_account(std::size_t place);
  std::vector<std::string> texts(std::size_t place, std::string_view name);
  port::MineBlocks blocks_to_mine(std::size_t place);  // what evm_mine takes; one block where it is absent
  std::string json(std::size_t place, std::string_view name);         // as it came; of a text what stands in it
  std::vector<proof::SlotClaim> slots(std::size_t place);
  port::GetProof proof_subject(std::size_t place);  // but for block and epoch
  std::vector<double> numbers(std::size_t place, std::string_view name);

  void refuse(std::string text, int code = kInvalidParams);  // unless something was refused before
  bool ok() const { return !error_; }
  std::unexpected<RpcError> refusal() const { return std::unexpected(*error_); }

 private:
  template <std::size_t N>
  FixedBytes<N> fixed(std::size_t place, std::string_view name) {
    const Bytes value = bytes(place, name);
    if (!ok()) return {};
    if (value.size() == N) return FixedBytes<N>::of(value);
    wrong(name, fmt::format("expected {} bytes, got {}", N, value.size()));
    return {};
  }
  std::optional<simdjson::dom::element> at(std::size_t place, std::string_view name);   // absent: remembered
  void wrong(std::string_view name, std::string_view why);
  // Returns the parsed value. On an error, records it and returns an empty value.
  template <class T>
  T checked(Result<T> parsed, std::string_view name) {
    if (!parsed) wrong(name, parsed.error().text);
    return std::move(parsed).value_or(T());
  }

  // Values inside a parameter; `name` says where.
  std::string_view text_of(const simdjson::dom::element& value, std::string_view name);
  Bytes bytes_of(const simdjson::dom::element& value, std::string_view name);
  U256 quantity_of(const simdjson::dom::element& value, std::string_view name);
  std::uint64_t quantity64_of(const simdjson::dom::element& value, std::string_view name);
  Hash hash_of(const simdjson::dom::element& value, std::string_view name);
  Hash slot_of(const simdjson::dom::element& value, std::string_view name);
  std::vector<proof::SlotClaim> slot_list_of(const simdjson::dom::element& value);
  Address address_of(const simdjson::dom::element& value, std::string_view name);
  BlockParam block_of(const simdjson::dom::element& value, std::string_view name);
  TransactionParam call_of(const simdjson::dom::element& value);
  port::Simulate::Block simulated_block_of(const simdjson::dom::element& value);
  std::vector<port::AccountOverride> state_overrides_of(const simdjson::dom::element& value);
  port::BlockOverride block_overrides_of(const simdjson::dom::element& value);
  port::AccountOverride account_override_of(const Address& address, const simdjson::dom::element& value);
  std::vector<std::pair<Hash, Hash>> slots_of(const simdjson::dom::element& value, std::string_view name);
  std::vector<AccessListEntry> access_list_of(const simdjson::dom::element& value);
  std::vector<Address> addresses_of(const simdjson::dom::element& value);
  std::vector<std::vector<Hash>> topics_of(const simdjson::dom::element& value);
  void read_tracer(std::string_view name, port::TraceOptions& options);
  void read_tracer_config(const simdjson::dom::element& value, port::TraceOptions& options);
  void read_tracers(const simdjson::dom::object& configs, port::TraceOptions& options);  // of muxTracer
  std::vector<std::uint8_t> opcodes_of(const simdjson::dom::element& value, std::string_view name);
  bool flag_of(const simdjson::dom::element& value, std::string_view name);
  std::uint32_t milliseconds_of(const simdjson::dom::element& value, std::string_view name);

  const simdjson::dom::array* array_;
  const std::size_t bytes_;
  const bool in_batch_;
  std::shared_ptr<auth::Client> client_;  // Shared with the connection.
  std::optional<Suite> path_suite_;
  std::size_t skipped_ = 0;
  bool with_scripts_ = false;  // in trace options
  std::optional<RpcError> error_;
};

}  // namespace hanse::rpc
