// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/process/allocator.hpp"

#include <fmt/format.h>
#include <jemalloc/jemalloc.h>
#include <sys/mman.h>

#include <mutex>

#pragma weak mallctl

namespace hanse::node {
namespace {

// Each mapping of an arena is larger than the previous one, so only a large arena reaches this size.
constexpr std::size_t kHugeMappingBytesMin = 16u << 20;

template <class T>
T read_setting(const char* name) {
  T value{};
  std::size_t size = sizeof(T);  // NOLINT(bugprone-sizeof-expression): some settings are pointers
  mallctl(name, static_cast<void*>(&value), &size, nullptr, 0);
  return value;
}

extent_hooks_t* default_hooks() {
  static auto* const hooks = read_setting<extent_hooks_t*>("arena.0.extent_hooks");
  return hooks;
}

void* map_extent(extent_hooks_t* /*hooks*/, void* at, std::size_t size, std::size_t alignment, bool* zero, bool* commit,
                 unsigned arena) {
  void* const extent = default_hooks()->alloc(default_hooks(), at, size, alignment, zero, commit, arena);
  if (extent != nullptr && size >= kHugeMappingBytesMin) madvise(extent, size, MADV_HUGEPAGE);
  return extent;
}

// Reports that two extents may be merged, which holds for memory from mmap. jemalloc 5.3's own hook first initialises
// the thread's cache. In a thread that has only freed memory, that allocation waits for a lock that the thread itself
// holds.
bool merge_extents(extent_hooks_t* /*hooks*/, void* /*first*/, std::size_t /*first_size*/, void* /*second*/,
                   std::size_t /*second_size*/, bool /*committed*/, unsigned /*arena*/) {
  return false;  // Hooks return false on success.
}

void install_hooks() {
  if (mallctl == nullptr || default_hooks() == nullptr) return;
  static extent_hooks_t hooks = *default_hooks();
  hooks.alloc = map_extent;
  hooks.merge = merge_extents;
  void* pointer = &hooks;
  for (unsigned arena = 0; arena < read_setting<unsigned>("opt.narenas"); ++arena)
    mallctl(fmt::format("arena.{}.extent_hooks", arena).c_str(), nullptr, nullptr, static_cast<void*>(&pointer),
            sizeof pointer);
}

}  // namespace

void release_free_memory() {
  if (mallctl != nullptr)
    mallctl(fmt::format("arena.{}.purge", MALLCTL_ARENAS_ALL).c_str(), nullptr, nullptr, nullptr, 0);
}

void use_huge_pages() {
  static std::once_flag once;
  std::call_once(once, install_hooks);
}

}  // namespace hanse::node
