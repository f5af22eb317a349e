// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Controls jemalloc. Both functions do nothing in a program that is built without it.
#pragma once

namespace hanse::node {

// Returns unused pages to the system. jemalloc does that only while an arena is in use, which the arenas of finished
// threads may never be again.
void release_free_memory();

// Asks the kernel for transparent huge pages once the heap is large. A large state is accessed at random, so most
// accesses would otherwise miss the TLB. A small heap keeps small pages, which waste less memory.
void use_huge_pages();

}  // namespace hanse::node
