// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/params.hpp"

#include <simdjson.h>

#include <algorithm>
#include <set>

#include "access/rpc/delegations.hpp"
#include "protocol/contract_path.hpp"

namespace hanse::rpc {
namespace {

using simdjson::dom::element;

constexpr std::size_t kFilterItemsMax = 1'000;      // addresses, and alternatives of one topic
constexpr std::size_t kTopicsMax = 4;
constexpr std::size_t kOverridesMax = 10'000;  // accounts, and slots of each
constexpr std::size_t kStorageValuesMax = 1'024;

constexpr int kClientLimitExceeded = -38026;
constexpr int kRefusedByNode = -32000;  // of what reads well and no node would take: geth's code

const std::pair<std::string_view, BlockWord> kBlockWords[] = {
    {"latest", BlockWord::latest},       {"pending", BlockWord::pending},   {"safe", BlockWord::safe},
    {"finalized", BlockWord::finalized}, {"earliest", BlockWord::earliest},
};

bool is_empty_list(const element& value) { return value.is_array() && value.get_array().value_unsafe().size() == 0; }

// Libraries also pass their own names of types, such as "eip1559". The other fields then decide.
std::optional<std::uint64_t> transaction_type_of(const element& value) {
  std::string_view text;
  if (value.get(text) != simdjson::SUCCESS) return std::nullopt;
  const auto type = U256::from_quantity(text);
  return type ? std::optional(type->limbs[0]) : std::nullopt;
}

}  // namespace

Params::Params(const simdjson::dom::array* array, std::size_t bytes, bool in_batch)
    : array_(array), bytes_(bytes), in_batch_(in_batch) {}

std::size_t Params::size() const { return array_ ? array_->size() - std::min(skipped_, array_->size()) : 0; }

std::string Params::all_as_json() const { return array_ && array_->size() != 0 ? simdjson::minify(*array_) : ""; }

bool Params::starts_with_number() const { return array_ && array_->at(skipped_).is_number(); }

bool Params::has(std::size_t place) const {
  if (!array_) return false;
  const auto value = array_->at(skipped_ + place);
  return value.error() == simdjson::SUCCESS && !value.value_unsafe().is_null();
}

std::optional<element> Params::at(std::size_t place, std::string_view name) {
  if (has(place)) return array_->at(skipped_ + place).value_unsafe();
  wrong(name, fmt::format("missing (parameter {})", place + 1));
  return std::nullopt;
}

void Params::refuse(std::string text, int code) {
  if (!error_) error_ = RpcError{code, std::move(text), {}};
}

void Params::wrong(std::string_view name, std::string_view why) {
  if (!error_) refuse(fmt::format("invalid params: {}: {}", name, why));
}

std::string Params::text(std::size_t place, std::string_view name) {
  const auto value = at(place, name);
  return value ? std::string(text_of(*value, name)) : std::string();
}

bool Params::boolean_or(std::size_t place, std::string_view name, bool absent) {
  if (!has(place)) return absent;
  const auto given = array_->at(skipped_ + place).value_unsafe();
  std::uint64_t number = 0;
  if (given.get(number) == simdjson::SUCCESS && number <= 1) return number == 1;
  return flag_of(given, name);
}

std::int64_t Params::integer(std::size_t place, std::string_view name) {
  std::int64_t number = 0;
  const auto value = at(place, name);
  if (value && value->get(number) != simdjson::SUCCESS) wrong(name, "expected an integer");
  return number;
}

std::uint64_t Params::quantity(std::size_t place, std::string_view name) {
  const auto value = at(place, name);
  return value ? quantity64_of(*value, name) : 0;
}

Bytes Params::bytes(std::size_t place, std::string_view name) {
  const auto value = at(place, name);
  return value ? bytes_of(*value, name) : Bytes();
}

Hash Params::slot(std::size_t place, std::string_view name) {
  const auto value = at(place, name);
  return value ? slot_of(*value, name) : Hash();
}

Hash Params::slot_of(const element& value, std::string_view name) {
  std::string digits(text_of(value, name));
  if (digits.starts_with("0x") || digits.starts_with("0X")) digits.erase(0, 2);
  if (digits.size() > 64) wrong(name, "expected at most 32 bytes");
  if (!ok()) return {};
  return checked(fixed_from_hex<32>(std::string(64 - digits.size(), '0') + digits), name);
}

BlockParam Params::block_or_latest(std::size_t place, std::string_view name) {
  const auto value = has(place) ? at(place, name) : std::nullopt;
  return value ? block_of(*value, name) : BlockParam(BlockWord::latest);
}

std::vector<std::string> Params::texts(std::size_t place, std::string_view name) {
  std::vector<std::string> texts;
  const auto value = at(place, name);
  simdjson::dom::array list;
  if (!value || value->get(list) != simdjson::SUCCESS || list.size() > kOverridesMax) {
    wrong(name, fmt::format("expected a list of at most {} strings", kOverridesMax));
    return texts;
  }
  for (const element item : list) texts.emplace_back(text_of(item, name));
  return texts;
}

std::vector<double> Params::numbers(std::size_t place, std::string_view name) {
  std::vector<double> numbers;
  if (!has(place)) return numbers;
  simdjson::dom::array list;
  if (array_->at(skipped_ + place).value_unsafe().get(list) != simdjson::SUCCESS || list.size() > 100) {
    wrong(name, "expected a list of at most 100 numbers");
    return numbers;
  }
  for (const element item : list) {
    double number = 0;
    if (item.get(number) != simdjson::SUCCESS) wrong(name, "expected a number");
    numbers.push_back(number);
  }
  return numbers;
}

// Every word but "earliest" means the latest decided block: decisions are final. What is_pending() finds comes after
// it.
port::BlockRef Params::block_ref(std::size_t place, std::string_view name) {
  const BlockParam block = block_or_latest(place, name);
  if (const auto* hash = std::get_if<Hash>(&block)) return *hash;
  if (const auto* number = std::get_if<BlockNumber>(&block)) return *number;
  return std::get<BlockWord>(block) == BlockWord::earliest ? port::BlockRef(BlockNumber{0}) : port::BlockRef();
}

bool Params::is_pending(std::size_t place) { return block_or_latest(place, "block") == BlockParam(BlockWord::pending); }

port::CallContract Params::contract_call(std::size_t place) { return transaction(place).call; }

TransactionParam Params::transaction(std::size_t place) {
  const auto value = at(place, "transaction");
  return value ? call_of(*value) : TransactionParam();
}

TransactionParam Params::call_of(const element& value) {
  TransactionParam out;
  port::CallContract& call = out.call;
  simdjson::dom::object object;
  if (value.get(object) != simdjson::SUCCESS) {
    wrong("transaction", "expected an object");
    return out;
  }
  std::optional<Bytes> data, input;
  for (const auto [key, item] : object) {
    if (item.is_null()) continue;
    if (key == "from") call.from = address_of(item, "from");
    else if (key == "to") call.to = address_of(item, "to");
    else if (key == "value") call.value = quantity_of(item, "value");
    else if (key == "gas") out.gas_limit = quantity64_of(item, "gas");
    else if (key == "gasPrice") out.gas_price = quantity_of(item, key);
    else if (key == "maxFeePerGas") out.max_fee = quantity_of(item, key);
    else if (key == "maxPriorityFeePerGas") out.max_tip = quantity_of(item, key);
    else if (key == "nonce") out.nonce = quantity64_of(item, key);
    else if (key == "chainId") call.chain_id = quantity64_of(item, key);
    else if (key == "accessList") call.access_list = access_list_of(item);
    else if (key == "data") data = bytes_of(item, "data");
    else if (key == "input") input = bytes_of(item, "input");
    else if (key == "type") out.type = transaction_type_of(item);
    else if ((key == "blobVersionedHashes" || key == "blobs") && !is_empty_list(item))
      refuse("transaction type not supported: this chain does not accept blobs", kRefusedByNode);
    else if (key == "authorizationList") call.authorizations = checked(authorizations_of(item), key);
  }
  if (out.gas_price && (out.max_fee || out.max_tip))
    refuse("both gasPrice and (maxFeePerGas or maxPriorityFeePerGas) specified", kRefusedByNode);
  if (out.max_fee && out.max_tip && *out.max_fee < *out.max_tip)
    refuse("max priority fee per gas higher than max fee per gas", kRefusedByNode);
  if (!call.to && !call.authorizations.empty())
    refuse("EIP-7702 transaction cannot be used to create contract", kRefusedByNode);
  call.gas_limit = out.gas_limit.value_or(0);
  call.gas_price = out.gas_price.value_or(out.max_fee.value_or(U256()));
  if (!out.gas_price) call.tip = out.max_tip.value_or(U256());
  if (data && input && *data != *input) wrong("data", "differs from input; set only one of them");
  call.input = input ? std::move(*input) : data ? std::move(*data) : Bytes();
  return out;
}

std::vector<port::AccountOverride> Params::state_override(std::size_t place) {
  return has(place) ? state_overrides_of(array_->at(skipped_ + place).value_unsafe())
                    : std::vector<port::AccountOverride>();
}

std::vector<port::AccountOverride> Params::state_overrides_of(const element& value) {
  std::vector<port::AccountOverride> overrides;
  simdjson::dom::object object;
  if (value.get(object) != simdjson::SUCCESS || object.size() > kOverridesMax) {
    wrong("state overrides", fmt::format("expected an object with at most {} accounts", kOverridesMax));
    return overrides;
  }
  for (const auto [key, item] : object) {
    const auto address = checked(fixed_from_hex<20>(key), "state overrides");
    if (!ok()) break;
    overrides.push_back(account_override_of(address, item));
  }
  std::set<Address> overridden;
  for (const auto& account : overrides) overridden.insert(account.address);
  for (const auto& account : overrides)
    if (account.move_precompile_to && overridden.contains(*account.move_precompile_to))
      refuse(fmt::format("account {} is already overridden", to_hex0x(*account.move_precompile_to)), kRefusedByNode);
  return overrides;
}

port::AccountOverride Params::account_override_of(const Address& address, const element& value) {
  port::AccountOverride out{.address = address};
  simdjson::dom::object object;
  if (value.get(object) != simdjson::SUCCESS) wrong("state overrides", "expected an object for each account");
  if (!ok()) return out;
  bool some_slots = false;
  for (const auto [key, item] : object) {
    if (item.is_null()) continue;
    if (key == "balance") out.balance = quantity_of(item, key);
    else if (key == "nonce") out.nonce = quantity64_of(item, key);
    else if (key == "code") out.code = bytes_of(item, key);
    else if (key == "movePrecompileToAddress" || key == "MovePrecompileToAddress")
      out.move_precompile_to = address_of(item, key);
    else if (key == "state") out.slots = slots_of(item, key), out.whole_storage = true;
    else if (key == "stateDiff") out.slots = slots_of(item, key), some_slots = true;
    else wrong("state overrides", fmt::format("{} cannot be overridden", key.substr(0, 40)));
  }
  if (some_slots && out.whole_storage) wrong("state overrides", "state and stateDiff are mutually exclusive");
  return out;
}

std::vector<std::pair<Hash, Hash>> Params::slots_of(const element& value, std::string_view name) {
  std::vector<std::pair<Hash, Hash>> slots;
  simdjson::dom::object object;
  if (value.get(object) != simdjson::SUCCESS || object.size() > kOverridesMax) {
    wrong(name, fmt::format("expected an object with at most {} slots", kOverridesMax));
    return slots;
  }
  for (const auto [key, item] : object) {
    const auto slot = checked(fixed_from_hex<32>(key), name);
    if (!ok()) break;
    slots.emplace_back(slot, hash_of(item, name));
  }
  return slots;
}

std::vector<AccessListEntry> Params::slots_by_account(std::size_t place) {
  std::vector<AccessListEntry> accounts;
  const auto value = at(place, "slots");
  simdjson::dom::object object;
  if (!value || value->get(object) != simdjson::SUCCESS || object.size() > kOverridesMax) {
    wrong("slots", fmt::format("expected an object with at most {} accounts", kOverridesMax));
    return accounts;
  }
  std::size_t count = 0;
  for (const auto [key, item] : object) {
    const auto address = fixed_from_hex<20>(key);
    simdjson::dom::array slots;
    if (!address) wrong("slots", address.error().text);
    else if (item.get(slots) != simdjson::SUCCESS) wrong("slots", "expected a list for each account");
    else count += slots.size();
    if (count > kStorageValuesMax)
      refuse(fmt::format("too many slots (max {})", kStorageValuesMax), kClientLimitExceeded);
    if (!ok()) break;
    accounts.push_back({*address, {}});
    for (const element slot : slots) accounts.back().slots.push_back(slot_of(slot, "slots"));
  }
  if (count == 0) refuse("empty request");
  return accounts;
}

port::BlockOverride Params::block_override(std::size_t place) {
  return has(place) ? block_overrides_of(array_->at(skipped_ + place).value_unsafe()) : port::BlockOverride();
}

port::BlockOverride Params::block_overrides_of(const element& value) {
  port::BlockOverride out;
  simdjson::dom::object object;
  if (value.get(object) != simdjson::SUCCESS) wrong("block overrides", "expected an object");
  if (!ok()) return out;
  for (const auto [key, item] : object) {
    if (item.is_null()) continue;
    if (key == "number")
      out.number = static_cast<BlockNumber>(quantity64_of(item, key) & std::numeric_limits<BlockNumber>::max());
    else if (key == "time") out.timestamp_s = quantity64_of(item, key);
    else if (key == "gasLimit") out.gas_limit = quantity64_of(item, key);
    else if (key == "baseFeePerGas" || key == "baseFee") out.base_fee = quantity64_of(item, key);
    else if (key == "feeRecipient" || key == "coinbase") out.beneficiary = address_of(item, key);
    else if (key == "prevRandao" || key == "random") out.prevrandao = hash_of(item, key);
    else if (key == "blobBaseFee") out.blob_base_fee = quantity64_of(item, key);
    else if (key != "difficulty" && (key != "withdrawals" || !is_empty_list(item)))
      wrong("block overrides", fmt::format("{} cannot be overridden", key.substr(0, 40)));
  }
  return out;
}

LogFilterParam Params::log_filter(std::size_t place) {
  LogFilterParam filter;
  const auto value = at(place, "filter");
  if (!value) return filter;
  simdjson::dom::object object;
  if (value->get(object) != simdjson::SUCCESS) {
    wrong("filter", "expected an object");
    return filter;
  }
  bool range = false;
  for (const auto [key, item] : object) {
    if (item.is_null()) continue;
    if (key == "fromBlock") filter.first = block_of(item, "fromBlock"), range = true;
    else if (key == "toBlock") filter.last = block_of(item, "toBlock"), range = true;
    else if (key == "blockHash") filter.block = hash_of(item, "blockHash");
    else if (key == "address") filter.addresses = addresses_of(item);
    else if (key == "topics") filter.topics = topics_of(item);
  }
  if (filter.block && range) wrong("blockHash", "cannot be combined with fromBlock or toBlock");
  return filter;
}

std::string_view Params::text_of(const element& value, std::string_view name) {
  std::string_view text;
  if (value.get(text) != simdjson::SUCCESS) wrong(name, "expected a string");
  return text;
}

Bytes Params::bytes_of(const element& value, std::string_view name) {
  return checked(from_hex(text_of(value, name)), name);
}

U256 Params::quantity_of(const element& value, std::string_view name) {
  std::uint64_t number = 0;
  if (value.get(number) == simdjson::SUCCESS) return U256(number);
  const std::string_view text = text_of(value, name);
  if (text.starts_with("0x0") && text.size() > 3) wrong(name, "hex number with leading zero digits");
  return checked(U256::from_quantity(text), name);
}

std::uint64_t Params::quantity64_of(const element& value, std::string_view name) {
  const U256 quantity = quantity_of(value, name);
  if (!quantity.fits_u64()) wrong(name, "does not fit in 64 bits");
  return quantity.limbs[0];
}

Hash Params::hash_of(const element& value, std::string_view name) {
  return checked(fixed_from_hex<32>(text_of(value, name)), name);
}

Address Params::address_of(const element& value, std::string_view name) {
  return checked(fixed_from_hex<20>(text_of(value, name)), name);
}

BlockParam Params::block_of(const element& value, std::string_view name) {
  simdjson::dom::object object;
  if (value.get(object) == simdjson::SUCCESS) {
    for (const auto [key, item] : object) {
      if (key == "blockHash") return hash_of(item, name);
      if (key == "blockNumber") return block_of(item, name);
    }
    wrong(name, "expected blockNumber or blockHash");
    return BlockWord::latest;
  }
  std::string_view text;
  if (value.get(text) == simdjson::SUCCESS) {
    for (const auto& [word, meaning] : kBlockWords)
      if (text == word) return meaning;
    if (text.size() == 66) return hash_of(value, name);
  }
  const std::uint64_t number = quantity64_of(value, name);
  if (number > static_cast<std::uint64_t>(std::numeric_limits<BlockNumber>::max())) wrong(name, "out of range");
  return static_cast<BlockNumber>(number);
}

std::vector<AccessListEntry> Params::access_list_of(const element& value) {
  std::vector<AccessListEntry> list;
  simdjson::dom::array entries;
  if (value.get(entries) != simdjson::SUCCESS || entries.size() > kOverridesMax) {
    wrong("accessList", fmt::format("expected a list of at most {} entries", kOverridesMax));
    return list;
  }
  for (const element entry : entries) {
    element address;
    simdjson::dom::array slots;
    if (entry["address"].get(address) != simdjson::SUCCESS) wrong("accessList", "expected an address for each entry");
    if (!ok()) break;
    AccessListEntry& one = list.emplace_back(address_of(address, "accessList"));
    if (entry["storageKeys"].get(slots) != simdjson::SUCCESS) continue;
    for (const element slot : slots) {
      if (!ok()) break;
      one.slots.push_back(hash_of(slot, "storageKeys"));
    }
  }
  return list;
}

std::vector<Address> Params::addresses_of(const element& value) {
  const auto contract_of = [&](const element& item) {
    const auto path = path_suite_ ? canonical_contract_path(text_of(item, "address")) : std::nullopt;
    return path && path_suite_ ? contract_address_of_path(*path_suite_, *path) : address_of(item, "address");
  };
  simdjson::dom::array list;
  if (value.get(list) != simdjson::SUCCESS) return {contract_of(value)};
  std::vector<Address> addresses;
  if (list.size() > kFilterItemsMax) wrong("address", fmt::format("more than {} addresses", kFilterItemsMax));
  for (const element item : list) {
    if (!ok()) break;
    addresses.push_back(contract_of(item));
  }
  return addresses;
}

std::vector<std::vector<Hash>> Params::topics_of(const element& value) {
  std::vector<std::vector<Hash>> topics;
  simdjson::dom::array list;
  if (value.get(list) != simdjson::SUCCESS || list.size() > kTopicsMax) {
    wrong("topics", fmt::format("expected a list of at most {} topics", kTopicsMax));
    return topics;
  }
  for (const element position : list) {
    std::vector<Hash>& any_of = topics.emplace_back();
    simdjson::dom::array alternatives;
    if (position.is_null()) continue;
    if (position.get(alternatives) != simdjson::SUCCESS) {
      any_of.push_back(hash_of(position, "topics"));
      continue;
    }
    if (alternatives.size() > kFilterItemsMax) wrong("topics", fmt::format("more than {} alternatives", kFilterItemsMax));
    for (const element item : alternatives) {
      if (!ok()) break;
      if (item.is_null()) {   // null among the alternatives: any topic
        any_of.clear();
        break;
      }
      any_of.push_back(hash_of(item, "topics"));
    }
  }
  return topics;
}

}  // namespace hanse::rpc
