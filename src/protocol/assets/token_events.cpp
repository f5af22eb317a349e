// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/assets/token_events.hpp"

#include <set>

#include "codec/abi.hpp"

namespace hanse {
namespace {

constexpr std::size_t kTokenTextSizeMax = 256;

// Returns an event's parameter, provided that the indexed parameters come first.
U256 event_word(const LogEntry& log, std::size_t index) {
  if (index + 1 < log.topics.size()) return U256::from_be(log.topics[index + 1]);
  return U256::from_be(BytesView(log.data).subspan((index + 1 - log.topics.size()) * Hash::kSize, Hash::kSize));
}

std::optional<Address> event_address(const LogEntry& log, std::size_t index) {
  const U256 word = event_word(log, index);
  const Hash bytes = word.to_be();
  const Address address = Address::of(BytesView(bytes).last(Address::kSize));
  return U256::from_be(address) == word ? std::optional(address) : std::nullopt;
}

bool has_event_shape(const LogEntry& log, std::size_t topic_count, std::size_t word_count) {
  return log.topics.size() == topic_count && log.data.size() == word_count * Hash::kSize;
}

}  // namespace

std::optional<std::string> decode_token_text(BytesView output) {
  std::string_view text = as_text(output);
  if (output.size() == Hash::kSize) text = text.substr(0, text.find('\0'));
  else text = abi::Reader(output).text().value_or("");
  if (text.empty()) return std::nullopt;
  return std::string(text.substr(0, kTokenTextSizeMax));
}

std::optional<std::uint8_t> decode_token_decimals(BytesView output) {
  const auto number = abi::Reader(output).number();
  if (!number || *number > U256(255)) return std::nullopt;
  return static_cast<std::uint8_t>(number->limbs[0]);
}

TokenEvents::TokenEvents(Suite suite) {
  constexpr std::array<std::pair<std::string_view, Event>, 6> kSignatures{{
      {"Transfer(address,address,uint256)", Event::transfer},
      {"TransferSingle(address,address,address,uint256,uint256)", Event::single},
      {"TransferBatch(address,address,address,uint256[],uint256[])", Event::batch},
      {"ConsecutiveTransfer(uint256,uint256,address,address)", Event::consecutive},
      {"Deposit(address,uint256)", Event::deposit},
      {"Withdrawal(address,uint256)", Event::withdrawal},
  }};
  for (const auto& [signature, event] : kSignatures) {
    topics_.emplace_back(keccak256(as_bytes(signature)), event);  // Stylus contracts use Keccak in SM groups too.
    if (suite != Suite::standard) topics_.emplace_back(hash_of(suite, as_bytes(signature)), event);
  }
}

std::optional<TokenEvents::Event> TokenEvents::event_of(const LogEntry& log) const {
  if (log.topics.empty()) return std::nullopt;
  for (const auto& [topic, event] : topics_)
    if (topic == log.topics[0]) return event;
  return std::nullopt;
}

std::optional<NonstandardTransfer> TokenEvents::decode(const LogEntry& log) const {
  using enum NonstandardTransfer::Form;
  const auto make = [](NonstandardTransfer::Form form, std::optional<Address> from, std::optional<Address> to,
                       const U256& amount, const U256& first_id = {}) -> std::optional<NonstandardTransfer> {
    if (!from || !to) return std::nullopt;
    return NonstandardTransfer{0, form, *from, *to, amount, first_id};
  };
  const auto event = event_of(log);
  if (event == Event::transfer && has_event_shape(log, 1, 3))
    return make(unindexed, event_address(log, 0), event_address(log, 1), event_word(log, 2));
  if (event == Event::deposit && has_event_shape(log, 2, 1))
    return make(wrapped, Address(), event_address(log, 0), event_word(log, 1));
  if (event == Event::withdrawal && has_event_shape(log, 2, 1))
    return make(wrapped, event_address(log, 0), Address(), event_word(log, 1));
  if (event != Event::consecutive || !has_event_shape(log, 4, 1)) return std::nullopt;
  U256 count = U256::from_be(log.data);  // The last ID is the only parameter that is not indexed.
  if (!subtract_from(count, event_word(log, 0)) || !add_to(count, 1)) return std::nullopt;
  return make(consecutive, event_address(log, 1), event_address(log, 2), count, event_word(log, 0));
}

void TokenEvents::remove_repeated_wraps(const Receipt& receipt, std::vector<NonstandardTransfer>& transfers) const {
  std::set<Address> minters;
  std::set<Address> burners;
  for (const LogEntry& log : receipt.logs) {
    if (event_of(log) != Event::transfer || (log.topics.size() < 3 && !has_event_shape(log, 1, 3))) continue;
    if (event_word(log, 0).is_zero()) minters.insert(log.address);
    if (event_word(log, 1).is_zero()) burners.insert(log.address);
  }
  std::erase_if(transfers, [&](const NonstandardTransfer& transfer) {
    return transfer.form == NonstandardTransfer::Form::wrapped &&
           (transfer.from.is_zero() ? minters : burners).contains(receipt.logs[transfer.log].address);
  });
}

std::vector<NonstandardTransfer> TokenEvents::nonstandard_transfers(const Receipt& receipt) const {
  std::vector<NonstandardTransfer> transfers;
  for (std::size_t i = 0; i < receipt.logs.size(); ++i) {
    if (const auto transfer = decode(receipt.logs[i])) {
      transfers.push_back(*transfer);
      transfers.back().log = i;
    }
  }
  if (!transfers.empty()) remove_repeated_wraps(receipt, transfers);
  return transfers;
}

}  // namespace hanse
