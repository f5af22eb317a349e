// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A state that changes at random, for tests. Its few keys come and go, so that branches do.
#pragma once

#include "base/prng.hpp"
#include "storage/commitment/reference_trie.hpp"
#include "storage/state/map_state.hpp"

namespace hanse::commitment {

class RandomState {
 public:
  RandomState(std::uint64_t seed, std::uint64_t key_count, Suite suite = Suite::standard)
      : prng_(seed), key_count_(key_count), suite_(suite) {}

  static Address address(std::uint64_t number) { return Address::of(keccak256(U256(number).to_be())); }

  // Of about so many changes, which `state` then has.
  state::StateDiff next_block(std::uint64_t count) {
    const std::uint64_t erased_of_ten = prng_.chance(1, 4) ? 9 : 2;
    std::map<Bytes, std::optional<Bytes>> changes;
    for (std::uint64_t i = 0; i < count; ++i) {
      auto [key, value] = next_change(changes);
      changes[key] = prng_.chance(erased_of_ten, 10) ? std::nullopt : std::optional(value);
    }
    state::StateDiff diff;
    for (const auto& [key, value] : changes) {
      const std::optional<Bytes> before = state.get(key).value();
      const auto view = before ? state::StateDiff::Before(*before) : std::nullopt;
      if (value != before) value ? diff.put(key, *value, view) : diff.erase(key, view);
    }
    state.apply(diff);
    return diff;
  }
  Hash root() const { return reference::state_root(suite_, state.rows); }

  state::MapState state;

 private:
  std::pair<Bytes, Bytes> next_change(std::map<Bytes, std::optional<Bytes>>& changes) {
    const std::uint64_t number = prng_.below(key_count_), kind = prng_.below(10);
    if (kind < 4) {
      state::Account account{U256(prng_.below(3) * prng_.next()), 1 + prng_.below(200), {}, prng_.chance(1, 8)};
      if (account.is_restricted && prng_.chance(1, 2)) account = {.is_restricted = true};
      if (const Bytes code(1 + prng_.below(5), 0x60); prng_.chance(1, 5))
        changes[to_bytes(state::code_key(account.code_hash.emplace(hash_of(suite_, code))))] = code;
      return {to_bytes(state::account_key(address(number))), tars::encode(account)};
    }
    if (kind < 9) {
      // The paths of the first two share eight nibbles, so with small values their leaves are shorter than a hash.
      const U256 slot = number == 0 ? 40'364 : number == 1 ? 105'566 : number;
      const Hash value =
          prng_.chance(3, 4) ? U256(1 + prng_.below(200)).to_be() : keccak256(U256(prng_.next()).to_be());
      return {to_bytes(state::slot_key(address(prng_.below(3)), slot.to_be())), to_bytes(value)};
    }
    return {state::table_key("/tables/t", Bytes(number % 300, static_cast<std::uint8_t>(number))),
            Bytes(prng_.below(40), 7)};
  }

  Prng prng_;
  const std::uint64_t key_count_;
  const Suite suite_;
};

}  // namespace hanse::commitment
