// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How a transaction says which risks its sender accepts (docs/operate/risks.md). Each risk is one more word after the
// call's arguments: the text "accept:NAME", padded with zeros. The words are signed and recorded, and pass through
// wallets and nodes of any version. The node that admits the transaction checks them. Contracts ignore them, except
// that precompiled::confirmed_value() looks for "accept:irreversible", so that spelling must never change.
#pragma once

#include "base/risk.hpp"
#include "protocol/committee.hpp"
#include "protocol/system_contracts.hpp"
#include "protocol/transaction.hpp"

namespace hanse {

// Starts the error for a transaction with a risk that it does not accept.
inline constexpr std::string_view kUnacceptedRisk = "unaccepted risk";
// Separates that error's reasons from the command that accepts them.
inline constexpr std::string_view kRiskAdvice = ". To proceed anyway, run: ";

inline constexpr std::string_view kAcceptPrefix = "accept:";
inline constexpr std::size_t kAcceptWordSize = 32;

// Returns true for the built-in contracts that change members, settings or the status of accounts.
constexpr bool can_change_group(const Address& contract) {
  return is_committee_contract(contract) || contract == built_in(0x1000) || contract == built_in(0x1003) ||
         contract == built_in(0x1005) || contract == built_in(0x10003);
}
inline bool can_change_group(const Transaction& tx) { return tx.to && can_change_group(*tx.to); }

inline void append_accepted_risks(Bytes& input, Risks risks) {
  for (const std::string_view name : risks.names()) {
    const std::size_t end = input.size() + kAcceptWordSize;
    append(input, as_bytes(kAcceptPrefix));
    append(input, as_bytes(name));
    input.resize(end);
  }
}

// Ignores the names that this version does not know.
inline Risks accepted_risks(BytesView input) {
  Risks risks;
  for (; input.size() >= kAcceptWordSize; input = input.first(input.size() - kAcceptWordSize)) {
    std::string_view word = as_text(input.last(kAcceptWordSize));
    if (!word.starts_with(kAcceptPrefix)) break;
    word.remove_prefix(kAcceptPrefix.size());
    risks.add(word.substr(0, word.find('\0')));
  }
  return risks;
}

}  // namespace hanse
