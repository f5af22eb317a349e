// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Builds a seccomp filter from ordered rules. docs/internals/decisions/libraries.md says why libseccomp cannot.
#pragma once

#include <linux/filter.h>
#include <linux/seccomp.h>

#include <cerrno>
#include <cstdint>
#include <vector>

namespace hanse {

// The first rule that matches a call decides. Calls of other architectures and of newer kernels appear not to exist.
class CallFilter {
 public:
  static constexpr std::uint32_t kDeny = SECCOMP_RET_ERRNO | EPERM, kAbsent = SECCOMP_RET_ERRNO | ENOSYS;

  // True if the low 32 bits of an argument, masked, equal the value.
  struct ArgumentTest {
    std::uint32_t index = 0, value = 0, mask = UINT32_MAX;
  };

  // `otherwise` is the action for a call that matches no rule.
  explicit CallFilter(std::uint32_t otherwise);
  void add(const std::vector<int>& calls, std::uint32_t action, std::initializer_list<ArgumentTest> tests = {});
  // Permanently filters the calling thread and its future children. The thread must have set no_new_privs. Returns
  // the result of seccomp().
  int install(unsigned long flags = 0) const;

 private:
  void load(std::size_t offset);

  std::uint32_t otherwise_;
  std::vector<sock_filter> code_;
};

}  // namespace hanse
