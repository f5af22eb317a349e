// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/simd/engine.hpp"

#include <vector>

namespace hanse::lanes {

#ifdef __x86_64__
std::span<const Engine> engines() {
  // The questions also ask whether the operating system keeps the registers.
  static const std::vector<Engine> able = [] {
    std::vector<Engine> out;
    const bool is_wide = __builtin_cpu_supports("avx512f") && __builtin_cpu_supports("avx512dq");
    if (is_wide && __builtin_cpu_supports("avx512ifma")) out.push_back(kIfmaEngine);
    if (is_wide) out.push_back(kWideFmaEngine);
    if (__builtin_cpu_supports("avx2") && __builtin_cpu_supports("fma")) out.push_back(kFmaEngine);
    return out;
  }();
  return able;
}
#else
std::span<const Engine> engines() { return {}; }
#endif

}  // namespace hanse::lanes
