// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "computing/liquid/abi_json.hpp"
#include "computing/liquid/transcode.hpp"

namespace hanse::liquid {
namespace {

// The input is a list of types, a newline and data. Each value has only one SCALE form, so round trips preserve it.
FUZZ_TARGET(liquid_transcode, .fixed = 8U << 20) {
  const std::size_t newline = as_text(input).find('\n');
  if (newline == std::string_view::npos) return;
  const std::string_view types = as_text(input.first(newline));
  const BytesView data = input.subspan(newline + 1);
  std::uint64_t gas_used = 0;
  const ConversionHooks hooks{.charge = [&](std::uint64_t gas) {
    gas_used += gas;
    return gas_used > 100'000 ? fail(Code::execution_failed, "out of gas") : Result<void>();
  }};
  if (const auto abi = to_abi(types, data, hooks)) {
    CHECK(gas_used >= abi->size() * kConversionGas);
    CHECK(to_scale(types, *abi) == to_bytes(data));
  }
  gas_used = 0;
  if (const auto scale = to_scale(types, data, hooks)) {
    CHECK(gas_used >= scale->size() * kConversionGas);
    CHECK(to_scale(types, to_abi(types, *scale).value()) == *scale);
  }
  gas_used = 0;
  constexpr std::uint64_t kPath[] = {1, 0};
  if (const auto argument = find_argument(types, data, kPath, hooks)) CHECK(argument->size() < data.size());
}

// Gas is charged by the size of the text, so the result must not be larger than the text.
FUZZ_TARGET(liquid_abi) {
  const auto abi = parse_abi(as_text(input));
  if (!abi) return;
  std::size_t size = 0;
  for (const AbiFunction& function : abi->functions) size += function.signature().size() + function.outputs.size();
  CHECK(size <= input.size());
  CHECK(!parse_abi(std::string(as_text(input)) + "]"));
}

}  // namespace
}  // namespace hanse::liquid
