// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/light/upstream_answer.hpp"

#include <simdjson.h>

#include <charconv>

#include "base/hex.hpp"
#include "codec/json_document.hpp"
#include "protocol/proof/proof_errors.hpp"
#include "protocol/status.hpp"

namespace hanse::light {
namespace {

using Found = simdjson::simdjson_result<simdjson::dom::element>;

// After the first error, every read returns an empty value and finish() fails.
class AnswerReader {
 public:
  explicit AnswerReader(std::string_view json) : root(parse_document(parser_, json)) {}

  std::string_view text(const Found& value) {
    std::string_view out;
    return require(value.get(out) == simdjson::SUCCESS) ? out : "";
  }
  Bytes bytes(const Found& value) {
    auto out = from_hex(text(value));
    return require(out.has_value()) ? std::move(*out) : Bytes();
  }
  template <class Fixed>
  Fixed fixed(const Found& value) {
    const Bytes out = bytes(value);
    return require(out.size() == Fixed::kSize) ? Fixed::of(out) : Fixed();
  }
  std::uint64_t quantity(const Found& value) {
    const auto out = U256::from_quantity(text(value));
    return require(out && out->fits_u64()) ? out->limbs[0] : 0;
  }
  void each(const Found& value, std::size_t count_max, auto&& take) {
    simdjson::dom::array list;
    if (!require(value.get(list) == simdjson::SUCCESS && list.size() <= count_max)) return;
    for (simdjson::dom::element item : list)
      if (is_good_) take(Found(simdjson::dom::element(item)));
  }
  bool require(bool good) { return is_good_ = is_good_ && good; }

  template <class T>
  Result<T> finish(T value, std::string_view what) const {
    if (!is_good_) return fail(Code::bad_encoding, "invalid response: expected {}", what);
    return value;
  }

 private:
  simdjson::dom::parser parser_;
  bool is_good_ = true;

 public:
  const Found root;
};

LogEntry read_log(AnswerReader& reader, const Found& value) {
  constexpr std::size_t kTopicsMax = 4;
  LogEntry log{reader.fixed<Address>(value["address"]), {}, reader.bytes(value["data"])};
  reader.each(value["topics"], kTopicsMax, [&](const Found& one) { log.topics.push_back(reader.fixed<Hash>(one)); });
  return log;
}

}  // namespace

Result<rpc::Outcome> read_outcome(std::string_view body) {
  constexpr std::size_t kMessageBytesMax = 400;
  AnswerReader reader(body);
  if (simdjson::dom::element result; reader.root["result"].get(result) == simdjson::SUCCESS)
    return Result<rpc::Outcome>(std::in_place, simdjson::minify(result));
  std::int64_t code = 0;
  reader.require(reader.root["error"]["code"].get(code) == simdjson::SUCCESS && std::in_range<int>(code));
  const std::string message(reader.text(reader.root["error"]["message"]).substr(0, kMessageBytesMax));
  rpc::RpcError refusal{static_cast<int>(code), message, {}};
  if (simdjson::dom::object data; reader.root["error"]["data"].get(data) == simdjson::SUCCESS)
    refusal.data = simdjson::minify(data).substr(0, kMessageBytesMax);
  return reader.finish(rpc::Outcome(std::unexpected(std::move(refusal))), "JSON-RPC");
}

Error error_of(const rpc::RpcError& refusal) {
  Error error{.code = Code::refused, .text = refusal.message, .rpc_code = refusal.code};
  const AnswerReader data(refusal.data);
  std::string_view name;
  const bool is_named = data.root["cause"].get(name) == simdjson::SUCCESS;
  for (const proof::NamedCause& one : proof::kNamedCauses)
    if (is_named ? one.name == name : error.text.contains(one.wording)) error.cause = one.cause;
  if (error.cause == Cause::unknown_hash) error.code = Code::not_found;
  if (refusal.code == rpc::kNotCurrent || refusal.code == std::to_underlying(Code::not_current))
    error.code = Code::not_current;
  if (error.cause != Cause::too_many_epochs) return error;
  if (is_named) {
    std::ignore = data.root["block"].get(error.block_number);
  } else {
    const std::size_t at = error.text.find(proof::kTooManyEpochs.wording) + proof::kTooManyEpochs.wording.size();
    std::from_chars(error.text.data() + at, error.text.data() + error.text.size(), error.block_number);
  }
  if (error.block_number <= 0) error.cause = Cause::unspecified;
  return error;
}

Result<Bytes> read_hex(std::string_view result) {
  AnswerReader reader(result);
  Bytes bytes = reader.bytes(reader.root);
  return reader.finish(std::move(bytes), "a hex string");
}

Result<BlockNumber> read_block_number(std::string_view result) {
  AnswerReader reader(result);
  std::uint64_t number = 0;
  if (reader.root.get(number) != simdjson::SUCCESS) number = reader.quantity(reader.root);
  reader.require(std::in_range<BlockNumber>(number));
  return reader.finish(static_cast<BlockNumber>(number), "a block number");
}

Result<std::vector<Hash>> read_transaction_hashes(std::string_view block) {
  AnswerReader reader(block);
  std::vector<Hash> hashes;
  reader.each(reader.root["transactions"], kTxCountLimitMax,
              [&](const Found& one) { hashes.push_back(reader.fixed<Hash>(one)); });
  return reader.finish(std::move(hashes), "a block with transaction hashes");
}

Result<ClaimedReceipts> read_receipts(std::string_view result) {
  AnswerReader reader(result);
  ClaimedReceipts out;
  reader.each(reader.root, kTxCountLimitMax, [&](const Found& one) {
    out.transactions.push_back(reader.fixed<Hash>(one["transactionHash"]));
    Receipt& receipt = out.receipts.emplace_back();
    if (one["root"].error() == simdjson::SUCCESS) receipt.post_state = reader.fixed<Hash>(one["root"]);
    const bool has_succeeded = !receipt.post_state && reader.quantity(one["status"]) == 1;
    receipt.status = number_of(has_succeeded ? TransactionStatus::none : TransactionStatus::unknown);
    receipt.cumulative_gas_used = reader.quantity(one["cumulativeGasUsed"]);
    reader.each(one["logs"], result.size(), [&](const Found& log) { receipt.logs.push_back(read_log(reader, log)); });
  });
  return reader.finish(std::move(out), "a list of receipts");
}

}  // namespace hanse::light
