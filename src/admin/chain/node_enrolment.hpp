// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Creates a node whose keys are generated on its own machine, away from the organisation's CA and governor keys. Only
// public text travels between the two:
//
//   operator   draft_request()
//   node       enrol_node() and request_certificate()
//   operator   approve_enrolment(), and Authority::answer() for the certificate
//
// Every step can be repeated, and none replaces a key.
#pragma once

#include <string>
#include <string_view>

#include "admin/chain/node_request.hpp"
#include "admin/layout/chain_files.hpp"

namespace hanse::admin {

// Returns the part of a request that is the same for all nodes of the organisation in `folder`. The caller sets `node`,
// `address` and `time_ms`. The CA's key is not read. Errors: io, bad_certificate, bad_key.
Result<NodeRequest> draft_request(const std::string& folder, const ChainPlan& plan);

// Creates any missing consensus keys in the node's directory, and returns the draft with their IDs and signatures.
// Errors: io, bad_key, refused (a group has data but no key).
Result<std::string> enrol_node(const std::string& node_folder, NodeRequest draft);

// Creates the TLS key if it is missing, and returns a PKCS#10 request for it. Errors: io, bad_key, bad_certificate.
Result<std::string> request_certificate(const std::string& key_file, const std::string& name, Suite suite);

// Checks that the enrolment is for the organisation in `folder`, and returns the text of the node's request file.
// `name` appears in error messages. Errors: those of draft_request() and read_request().
Result<std::string> approve_enrolment(const std::string& folder, std::string_view enrolment, const std::string& name);

}  // namespace hanse::admin
