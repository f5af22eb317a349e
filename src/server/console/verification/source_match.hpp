// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides whether a Solidity source produces a contract's deployed code. These functions do no I/O.
#pragma once

#include "crypto/suite.hpp"
#include "server/console/json.hpp"

namespace hanse::console {

// Parses standard JSON input, and removes the settings that would start other programs. Errors: bad_request.
Result<Json> parse_compiler_input(std::string_view text);
// Requests what match_source() needs for `name`, which is "Contract", "path/File.sol:Contract" or "*" for any.
void select_output(Json& input, std::string_view name);

struct DeployedCode {
  Address address;
  Bytes code;
  Bytes creation_input;  // Empty if it is unknown, as for a contract that another contract created.
};

// Compares the runtime code, apart from the values of immutables and unlinked library addresses, and returns a
// VerifiedSource (answer_schema.cpp). The match is exact if the code ends in the same metadata hash, which covers
// comments and names, and partial if that hash differs or is absent. Errors: bad_request, which explains the mismatch.
Result<Json> match_source(const Json& input, const Json& output, std::string_view name, const DeployedCode& deployed);

}  // namespace hanse::console
