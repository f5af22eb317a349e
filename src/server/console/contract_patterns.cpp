// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/contract_patterns.hpp"

#include <algorithm>

namespace hanse::console {
namespace {

constexpr std::size_t kAbiWordSize = 32, kAbiSelectorSize = 4;

// Returns the ABI word at an offset, unless it is missing or too large to be an offset, a length or a flag.
std::optional<std::size_t> small_word_at(BytesView data, std::size_t offset) {
  if (offset + kAbiWordSize > data.size()) return std::nullopt;
  const U256 word = U256::from_be(data.subspan(offset, kAbiWordSize));
  return word <= U256(data.size()) ? std::optional<std::size_t>(word.limbs[0]) : std::nullopt;
}

// Counts the failures in the `(bool success, bytes data)[]` whose offset is the word at `head`.
std::size_t count_failed_results(BytesView output, std::size_t head) {
  const auto list = small_word_at(output, head);
  if (!list) return 0;
  const std::size_t count = small_word_at(output, *list).value_or(0), items = *list + kAbiWordSize;
  std::size_t failed = 0;
  for (std::size_t i = 0; i < count; ++i) {
    const auto item = small_word_at(output, items + i * kAbiWordSize);
    if (!item) break;
    if (small_word_at(output, items + *item) == 0u) ++failed;
  }
  return failed;
}

}  // namespace

std::optional<Address> delegate_in(BytesView code) {
  constexpr std::uint8_t kPrefix[] = {0xef, 0x01, 0x00};
  if (code.size() != sizeof kPrefix + Address::kSize || !std::ranges::equal(code.first(sizeof kPrefix), kPrefix))
    return std::nullopt;
  return Address::of(code.last(Address::kSize));
}

std::optional<Address> clone_target_in(BytesView code) {
  constexpr std::uint8_t kPush0 = 0x5f, kPush20 = 0x73, kSwap16 = 0x9f, kGas = 0x5a, kDelegateCall = 0xf4;
  // ADD, SUB, CALLDATASIZE, CALLDATACOPY, CODESIZE, CODECOPY and RETURNDATASIZE
  constexpr std::uint8_t kCopying[] = {0x01, 0x03, 0x36, 0x37, 0x38, 0x39, 0x3d};
  for (std::size_t at = 0; at < code.size();) {
    const std::uint8_t opcode = code[at];
    if ((opcode < kPush0 || opcode > kSwap16) && std::ranges::count(kCopying, opcode) == 0) break;
    const std::size_t size = opcode > kPush0 && opcode <= kPush0 + kAbiWordSize ? opcode - kPush0 : 0;
    at += 1 + size;
    if (size == 0 || opcode > kPush20 || at + 2 > code.size() || code[at] != kGas || code[at + 1] != kDelegateCall)
      continue;
    Address target;  // A shorter push omits leading zeros.
    std::ranges::copy_backward(code.subspan(at - size, size), target.bytes.end());
    return target;
  }
  return std::nullopt;
}

bool is_safe_proxy(BytesView code) {
  constexpr std::size_t kSizeMax = 512;
  constexpr std::uint8_t kMasterCopy[] = {0xa6, 0x19, 0x48, 0x6e};  // The selector that the proxy answers itself.
  return code.size() <= kSizeMax && !std::ranges::search(code, kMasterCopy).empty();
}

bool uses_erc1967_slot(BytesView code) {
  constexpr std::uint8_t kSlotPrefix[] = {0x36, 0x08, 0x94, 0xa1, 0x3b, 0xa1, 0xa3, 0x21};
  return !std::ranges::search(code, kSlotPrefix).empty();
}

std::size_t count_reported_failures(Suite suite, BytesView input, const Receipt& receipt) {
  if (receipt.status != 0) return 0;
  std::size_t failed = 0;
  const auto count_events = [&](std::string_view signature, bool has_success_flag) {
    const Hash topic = hash_of(suite, as_bytes(signature));
    for (const LogEntry& log : receipt.logs)
      if (!log.topics.empty() && log.topics.front() == topic &&
          (!has_success_flag || small_word_at(log.data, kAbiWordSize) == 0u))
        ++failed;
  };
  if (!receipt.logs.empty()) {
    count_events("ExecutionFailure(bytes32,uint256)", false);
    count_events("ExecutionFromModuleFailure(address)", false);
    count_events("ERC7579TryExecuteFail(uint256,bytes)", false);
    count_events("UserOperationEvent(bytes32,address,address,uint256,bool,uint256,uint256)", true);
    count_events("ExecutedForwardRequest(address,uint256,bool)", true);
  }
  const auto count_results = [&](std::string_view signature, std::size_t head) {
    const Hash hash = hash_of(suite, as_bytes(signature));
    if (equal(input.first(kAbiSelectorSize), BytesView(hash).first(kAbiSelectorSize)))
      failed += count_failed_results(receipt.output, head);
  };
  if (input.size() >= kAbiSelectorSize && receipt.output.size() > kAbiWordSize) {
    count_results("aggregate3((address,bool,bytes)[])", 0);
    count_results("aggregate3Value((address,bool,uint256,bytes)[])", 0);
    count_results("tryAggregate(bool,(address,bytes)[])", 0);
    count_results("tryBlockAndAggregate(bool,(address,bytes)[])", 2 * kAbiWordSize);
  }
  return failed;
}

}  // namespace hanse::console
