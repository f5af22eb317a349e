// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/limits.hpp"

#include "base/parse_int.hpp"

namespace hanse {

std::uint64_t adjusted_limit(const GroupConfig& config, std::string_view key) {
  if (!config.features.has(Feature::adjustable_limits)) return 0;
  const auto setting = std::ranges::find(config.settings, key, &Setting::key);
  if (setting == config.settings.end()) return 0;
  return static_cast<std::uint64_t>(parse_int<std::int64_t>(setting->value).value_or(0));
}

std::size_t code_size_limit(const GroupConfig& config, TransactionKind kind) {
  return std::max<std::size_t>(code_size_max(config.features, kind), adjusted_limit(config, kCodeSizeLimitKey));
}

std::uint64_t declared_gas_limit(const GroupConfig& config) {
  return std::max(config.tx_gas_limit, adjusted_limit(config, kDeclaredGasLimitKey));
}

std::uint64_t usable_gas_limit(const GroupConfig& config, const Transaction& tx) {
  const std::uint64_t gas = gas_limit_of(config, tx);
  return gas > config.tx_gas_limit && gas <= declared_gas_limit(config) ? config.tx_gas_limit : gas;
}

}  // namespace hanse
