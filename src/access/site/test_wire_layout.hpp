// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Older and newer builds run side by side in a site, so every field that a build has sent keeps its tag and its type.
// Files in tests/released list them.
#pragma once

#include <gtest/gtest.h>

#include <fstream>

#include "access/site/messages.hpp"
#include "testing/source_dir.hpp"

namespace hanse::site {

template <class T>
std::string layout_of(const T& value) {
  namespace detail = tars::detail;
  if constexpr (std::same_as<T, port::NamedTracer>) return "tracer";  // which holds its own kind
  else if constexpr (detail::Integer<T>) return fmt::format("int{}", 8 * sizeof(T));
  else if constexpr (detail::Text<T>) return "text";
  else if constexpr (detail::ByteVector<T> || std::same_as<T, BytesView> || std::same_as<T, U256>) return "bytes";
  else if constexpr (detail::is_fixed<T>) return fmt::format("bytes{}", T::kSize);
  else if constexpr (detail::is_list<T>) return layout_of(typename T::value_type()) + "[]";
  else if constexpr (detail::is_optional<T>) return layout_of(typename T::value_type()) + "?";
  else if constexpr (detail::is_pair<T>) return fmt::format("({} {})", layout_of(value.first), layout_of(value.second));
  else if constexpr (detail::is_variant<T>) return fmt::format("one-of-{}", std::variant_size_v<T>);
  else if constexpr (std::same_as<T, std::monostate>) return "nothing";
  else if constexpr (detail::Struct<T>) {
    std::vector<std::string> fields;
    T::fields(value,
              [&](int tag, const auto& member) { fields.push_back(fmt::format("{}:{}", tag, layout_of(member))); });
    return fmt::format("{{{}}}", fmt::join(fields, " "));
  } else return layout_of(value.value);  // tars::Required
}

template <port::PortId Id, class... Requests>
std::string layouts_of(port::Wire<Id, std::tuple<Requests...>>) {
  std::string lines;
  int place = 0;
  const auto add = [&]<class Request>(const Request& request) {
    lines += fmt::format("{}.{} {}", static_cast<int>(Id), place++, layout_of(request));
    if constexpr (port::HasReply<Request>) lines += " -> " + layout_of(typename Request::Reply());
    lines += '\n';
  };
  (add(Requests()), ...);
  return lines;
}

// If the recorded list differs, writes the present one to the working directory.
inline void expect_recorded_layouts(const std::string& name, const std::string& present) {
  std::ifstream file(fmt::format("{}/tests/released/{}", kSourceDir, name));
  if (present == std::string(std::istreambuf_iterator<char>(file), {})) return;
  std::ofstream(name) << present;
  ADD_FAILURE() << "wrote the present list to " << name << "; record it only if it adds tags or lines and changes none";
}

}  // namespace hanse::site
