// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How an organisation asks for a node's place in a chain: one text with public things only (docs/WIRE.md §4.1), signed
// by the node's keys and by the accounts that govern for the organisation. So nobody changes it on its way, and nobody
// names a key that is another's. A value.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "crypto/suite.hpp"
#include "protocol/types.hpp"

namespace hanse::admin {

struct RequestedGroup {
  std::string id;
  Suite suite = Suite::standard;
  NodeId node;
  Address governor;  // has the organisation's vote in the committee

  bool operator==(const RequestedGroup&) const = default;
};

struct NodeRequest {
  std::string chain_id, organisation;
  std::string node;                    // "node0", in the organisation's folder
  std::string address;                 // host:port at which other nodes reach it
  TimeMs time_ms = 0;                  // when it was made
  std::vector<RequestedGroup> groups;  // by id
  std::string authority;               // certifies the organisation's nodes: PEM (organisation_of in trust_bundle.hpp)

  bool operator==(const NodeRequest&) const = default;
};

struct GroupKeys {
  KeyPair node, governor;
};

// 1 to 48 letters, digits, dots, dashes and underscores, of which the first is a letter or a digit. Errors: bad_config.
Result<void> check_organisation_name(std::string_view name);
// host:port, for others to dial. Errors: bad_config.
Result<void> check_address(std::string_view address);

// Keys stand in the order of the groups. Errors: those of read_request, which reads the text back.
Result<std::string> sign_request(const NodeRequest& request, std::span<const GroupKeys> keys);
// `name` stands in errors: bad_config, bad_certificate, bad_signature (it was changed after it was signed).
Result<NodeRequest> read_request(std::string_view saved, const std::string& name);

}  // namespace hanse::admin
