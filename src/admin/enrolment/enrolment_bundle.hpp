// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a node sends to its operator to be approved. It contains no secrets. Its text is one line of JSON, so that the
// bundles of several nodes can be collected from their logs.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "admin/layout/chain_files.hpp"
#include "keys/encryption/key_service.hpp"

namespace hanse::admin {

struct EnrolmentBundle {
  std::string enrolment;                  // chain/node_enrolment.hpp
  std::string tls_request, web3_request;  // PKCS#10
  std::vector<std::string> web3_hosts;    // the names that the Web3 certificate is to list

  bool operator==(const EnrolmentBundle&) const = default;
};

std::string to_text(const EnrolmentBundle& bundle);
// Returns the bundles in a text, and skips other lines and any prefix of a line. It verifies no signature. `name`
// appears in error messages. Errors: bad_encoding, bad_config (a bundle is damaged, or there are none or too many).
Result<std::vector<EnrolmentBundle>> read_bundles(std::string_view saved, const std::string& name);

struct EnrolRequest {
  std::string folder, name, address;
  std::string ca_file;                // the organisation's CA certificate
  std::string governor, sm_governor;  // the organisation's accounts; only the suites of `groups` need one
  std::string chain_id;
  std::vector<GroupPlan> groups;
  std::vector<std::string> web3_hosts;
  std::optional<encryption::EncryptionPlan> encryption = {};  // It applies only to a new directory.
};

// Runs on the node's machine. It creates the keys that `folder` lacks, and never replaces a key. Errors: bad_config,
// bad_certificate, and those of enrol_node().
Result<EnrolmentBundle> create_bundle(const EnrolRequest& request, TimeMs now_ms);

}  // namespace hanse::admin
