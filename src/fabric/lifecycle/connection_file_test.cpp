// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/lifecycle/connection_file.hpp"

#include <gtest/gtest.h>

namespace hanse::fabric {
namespace {

ServiceAddress connection_with(const std::string& members) {
  return parse_connection(R"({"address": "a:1", )" + members + "}", {{"wait", "7s"}, {"pem", R"(a\nb\n)"}}).value();
}

TEST(ConnectionFile, ReadsTheDialTimeoutAsGoDoes) {
  const std::map<std::string, std::int64_t> cases{{R"("10s")", 10'000},  {R"("1m0.5s")", 60'500},  {R"("200ms")", 200},
                                                  {R"("1us")", 1},       {R"("0")", 3'000},        {"null", 3'000},
                                                  {"2000000000", 2'000}, {R"("{{.wait}}")", 7'000}};
  for (const auto& [value, expected_ms] : cases)
    EXPECT_EQ(connection_with(R"("dial_timeout": )" + value).dial_timeout_ms, expected_ms) << value;
}

TEST(ConnectionFile, ParsesAnInvalidDialTimeoutButRejectsItAtInstallation) {
  for (const std::string value : {R"("10")", R"("s")", R"("1d")", R"("-1s")", R"("nans")", "-1", "true"})
    EXPECT_FALSE(check_connection(connection_with(R"("dial_timeout": )" + value))) << value;
}

TEST(ConnectionFile, RestoresTheLineBreaksOfPemFromAVariable) {
  EXPECT_EQ(connection_with(R"("client_key": "{{.pem}}")").client_key, "a\nb\n");
}

TEST(ConnectionFile, NeedsBothHalvesOfARequiredClientIdentity) {
  const std::map<std::string, bool> cases{{R"(true, "client_cert": "c", "client_key": "k")", true},
                                          {R"(true, "client_cert": "c", "client_key": "{{.other}}")", false},
                                          {R"(true, "client_cert": "c")", false},
                                          {R"(true, "client_key": "k")", false},
                                          {R"(false, "client_cert": "c")", true},
                                          {"true", true}};
  for (const auto& [members, is_valid] : cases) {
    const auto service =
        connection_with(R"("tls_required": true, "root_cert": "r", "client_auth_required": )" + members);
    EXPECT_EQ(check_connection(service).has_value(), is_valid) << members;
  }
}

}  // namespace
}  // namespace hanse::fabric
