// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a node has to know to take part in a chain: how each group began, whose certificates its members show, and where
// they are. Whoever begins a chain assembles it; who joins later is given it by a member, as one text (docs/WIRE.md
// §4.2). It is not signed: members compare the digest of a genesis by other means, and a wrong address or authority
// opens no group to anybody. A value.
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
// `name` stands in errors: bad_config, bad_certificate.
Result<Invitation> read_invitation(std::string_view saved, const std::string& name);

// The first 40 digits of the SHA-256 of the canonical text, in ten groups of four: short enough to be read out, and too
// long for somebody in between to find two texts that share it.
std::string spoken_digest(const Genesis& genesis);

}  // namespace hanse::admin
