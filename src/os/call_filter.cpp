// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/call_filter.hpp"

#include <linux/audit.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cstddef>

namespace hanse {

CallFilter::CallFilter(std::uint32_t otherwise) : otherwise_(otherwise) {
#ifdef __x86_64__
  constexpr std::uint32_t kArchitecture = AUDIT_ARCH_X86_64;
#else
  constexpr std::uint32_t kArchitecture = AUDIT_ARCH_AARCH64;
#endif
  constexpr std::uint32_t kLastKnownCall = 450;  // This excludes fchmodat2, setxattrat and the x32 interface.
  code_ = {BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, arch)),
           BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, kArchitecture, 1, 0),
           BPF_STMT(BPF_RET | BPF_K, kAbsent),
           BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, nr)),
           BPF_JUMP(BPF_JMP | BPF_JGT | BPF_K, kLastKnownCall, 0, 1),
           BPF_STMT(BPF_RET | BPF_K, kAbsent)};
}

void CallFilter::load(std::size_t offset) {
  code_.push_back(BPF_STMT(BPF_LD | BPF_W | BPF_ABS, static_cast<std::uint32_t>(offset)));
}

void CallFilter::add(const std::vector<int>& calls, std::uint32_t action, std::initializer_list<ArgumentTest> tests) {
  for (const int call : calls) {
    auto skipped = static_cast<std::uint8_t>(3 * tests.size() + 1);
    load(offsetof(seccomp_data, nr));
    code_.push_back(BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, static_cast<std::uint32_t>(call), 0, skipped));
    for (const ArgumentTest& test : tests) {
      skipped -= 3;
      load(offsetof(seccomp_data, args) + sizeof(std::uint64_t) * test.index);
      code_.push_back(BPF_STMT(BPF_ALU | BPF_AND | BPF_K, test.mask));
      code_.push_back(BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, test.value, 0, skipped));
    }
    code_.push_back(BPF_STMT(BPF_RET | BPF_K, action));
  }
}

int CallFilter::install(unsigned long flags) const {
  std::vector<sock_filter> code = code_;
  code.push_back(BPF_STMT(BPF_RET | BPF_K, otherwise_));
  const sock_fprog program{static_cast<unsigned short>(code.size()), code.data()};
  if (flags == 0) return ::prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program);  // Service managers allow prctl().
  return static_cast<int>(::syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags, &program));
}

}  // namespace hanse
