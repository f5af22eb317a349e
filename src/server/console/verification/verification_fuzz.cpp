// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "server/console/verification/etherscan.hpp"
#include "server/console/verification/source_match.hpp"

// Every form gets a JSON response, and compiler input that is accepted never names a file to read.
FUZZ_TARGET(source_verification, .per_byte = 512) {
  using namespace hanse;
  using namespace console;
  const auto reject = [](const net::HttpRequest&) {
    return net::HttpResponse{.status = 400, .body = R"({"error":{}})"};
  };
  net::HttpRequest request;
  request.method = "POST";
  request.body = as_text(input);
  CHECK(parse_json(answer_etherscan(request, "group0", reject).body).value().at("status") == "0");
  auto parsed = parse_compiler_input(request.body);
  if (!parsed) return;
  select_output(*parsed, "A");
  for (const Json& source : parsed->at("sources")) CHECK(!source.contains("urls"));
  std::ignore = match_source(*parsed, parsed->at("settings"), "A", {.code = Bytes(4)});
}
