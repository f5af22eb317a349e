// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Instantiates the classes that the precompiled headers declare as extern templates. Unoptimised sources then compile
// none of their members, and call these optimised copies.
#include <cstdint>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

template class std::basic_string<char>;
template class std::basic_string_view<char>;
template class std::vector<std::uint8_t>;
template class std::vector<std::string>;
template class nlohmann::basic_json<>;
