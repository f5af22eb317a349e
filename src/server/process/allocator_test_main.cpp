// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A thread whose first call to jemalloc frees memory must not deadlock. This test is a separate program, because the
// other tests do not link jemalloc.
#include <pthread.h>
#include <unistd.h>

#include <array>
#include <cstdlib>

#include "server/process/allocator.hpp"

int main() {
  ::alarm(60);  // A deadlock ends the program with SIGALRM.
  hanse::node::use_huge_pages();
  // Neighbouring blocks of this size bypass the thread cache, and are merged as soon as they are freed.
  std::array<void*, 16> blocks{};
  for (void*& block : blocks) block = std::malloc(100'000);
  for (void* const block : blocks) {
    const auto free_block = [](void* memory) -> void* {
      std::free(memory);
      return nullptr;
    };
    pthread_t thread{};
    if (::pthread_create(&thread, nullptr, free_block, block) != 0 || ::pthread_join(thread, nullptr) != 0) return 1;
  }
  return 0;
}
