// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Instantiates the JSON class that the precompiled headers declare as an extern template. Unoptimised sources then
// compile none of its members, and call these optimised copies.
#include <nlohmann/json.hpp>

template class nlohmann::basic_json<>;
