// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Older and newer builds run side by side in a site, so every field that a build has sent keeps its place and its type.
// tests/released/site_wire.txt lists them; this test writes the present list beside its program when one is new.
#include <gtest/gtest.h>

#include <fstream>

#include "access/site/messages.hpp"
#include "base/source_dir.hpp"

namespace hanse::site {
namespace {

template <class T>
std::string layout_of(const T& value) {
  namespace detail = tars::detail;
  if constexpr (std::same_as<T, port::NamedTracer>) return "tracer";  // which holds its own kind
  else if constexpr (detail::Integer<T>) return fmt::format("int{}", 8 * sizeof(T));
  else if constexpr (detail::Text<T>) return "text";
  else if constexpr (detail::ByteVector<T> || std::same_as<T, U256>) return "bytes";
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

TEST(SiteWire, IsTheOneThatIsWrittenDown) {
  const std::string present = "head " + layout_of(port::Head()) + '\n' + layouts_of(LinkWire()) +
                              layouts_of(port::NodeWire()) + layouts_of(port::HealthWire()) + layouts_of(AmopWire()) +
                              layouts_of(ToRpcWire()) + layouts_of(FromGatewayWire()) + layouts_of(ToGatewayWire());
  std::ifstream file(std::string(kSourceDir) + "/tests/released/site_wire.txt");
  const bool is_same = present == std::string(std::istreambuf_iterator<char>(file), {});
  if (!is_same) std::ofstream("site_wire.txt") << present;
  EXPECT_TRUE(is_same)
      << "the present list is site_wire.txt in this folder; take it only if it adds tags or lines and changes none";
}

}  // namespace
}  // namespace hanse::site
