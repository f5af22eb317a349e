// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Instantiates the JSON class that the precompiled headers declare as an extern template. Unoptimised sources then
// compile none of its members, and call these optimised copies.
#include <nlohmann/json.hpp>
#include <string>

template class nlohmann::basic_json<>;

// RocksDB's archive expects libstdc++'s optimised copy of this class, but the linker prefers any copy in the program.
// Without this one, it would take the members from unoptimised sources.
template class std::basic_string<char>;
