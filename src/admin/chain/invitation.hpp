// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An invitation is what a node needs to join a chain: each group's genesis and the members' CAs and addresses. Founders
// assemble it; later members receive it as text (docs/internals/wire/genesis.md §4.2). It is not signed: members
// compare genesis digests out of band, and a wrong address or CA grants no access to a group.
#pragma once

#include <string>
#include <vector>

#include "protocol/genesis.hpp"

namespace hanse::admin {

struct Invitation {
  std::vector<Genesis> groups;        // by id, of one chain
  std::string authorities;            // PEM, one after the other
  std::vector<std::string> peers;     // host:port
  std::string revocation_lists = {};  // PEM, signed by these CAs
};

std::string to_text(const Invitation& invitation);
// Parses an invitation. `name` appears in error messages. Errors: bad_config, bad_certificate.
Result<Invitation> read_invitation(std::string_view saved, const std::string& name);

// Returns the first 40 digits of the canonical text's SHA-256, in ten groups of four. That is short enough to read
// aloud, and too long for a man in the middle to find a collision.
std::string spoken_digest(const Genesis& genesis);

}  // namespace hanse::admin
