// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The approval is the directory that an organisation hands to nodes which generated their own keys. It contains no
// private key and no subdirectory that nodes need, so it can be published as a Kubernetes ConfigMap.
//
//   chain.invitation                the geneses, trusted CAs, revocation lists and peers (chain/invitation.hpp)
//   NAME.tls.crt, NAME.web3.crt     each node's certificates
//   access.ini                      the access policy of all nodes
#pragma once

#include <string>

namespace hanse::admin {

struct ApprovalFiles {
  std::string folder;

  static ApprovalFiles of_organisation(const std::string& organisation) { return {organisation + "/approval"}; }

  std::string invitation() const { return folder + "/chain.invitation"; }
  std::string policy() const { return folder + "/access.ini"; }
  std::string tls_certificate(const std::string& node) const { return folder + "/" + node + ".tls.crt"; }
  std::string web3_certificate(const std::string& node) const { return folder + "/" + node + ".web3.crt"; }
};

}  // namespace hanse::admin
