// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An organisation's request to add a node to a chain (docs/internals/wire/genesis.md §4.1). It holds only public data.
// The node's keys and the organisation's governor accounts sign it, which prevents tampering and proves possession of
// the keys.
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

// Returns the signed text. `keys` is in group order. Errors: those of read_request(), which checks the result.
Result<std::string> sign_request(const NodeRequest& request, std::span<const GroupKeys> keys);
// Parses and verifies a request. `name` appears in error messages. Errors: bad_config, bad_certificate, bad_signature
// (modified after signing).
Result<NodeRequest> read_request(std::string_view saved, const std::string& name);

// These sign in two steps, for node keys that are on another machine than the governor keys. An enrolment is a request
// that has only the node's signatures. `keys` is in group order. The errors are those of read_request().
Result<std::string> sign_as_node(const NodeRequest& request, std::span<const KeyPair> keys);
Result<NodeRequest> read_enrolment(std::string_view saved, const std::string& name);
Result<std::string> countersign(std::string_view enrolment, const std::string& name, std::span<const KeyPair> keys);

}  // namespace hanse::admin
