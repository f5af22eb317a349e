// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Where Fabric's keys and certificates are kept. An organisation has one MSP for its peers and one for its orderers, so
// that neither a peer nor a client can sign blocks. ROLE is "peer" or "orderer".
//
//   In the organisation's directory:
//     fabric/ROLE/ca/, tlsca/             the CAs
//     fabric/ROLE/msp/                    the public MSP directory, for configtxgen
//     fabric/ROLE/users/Admin@NAME/       the administrator's msp/ and tls/
//     fabric/orderer/consenters/NODE/     copies of an orderer's certificates, for configtxgen
//     fabric/CHANNEL.block, network.ini
//
//   In a node's directory:
//     fabric-keys/ROLE/msp/, tls/         generated there, outside the data directory fabric/
#pragma once

#include "apps/deploy/file/deployment.hpp"

namespace hanse::deploy {

constexpr const char* kFabricFile = "fabric.ini";
constexpr const char* kFabricDirectory = "fabric/";
constexpr const char *kPeer = "peer", *kOrderer = "orderer";

// Returns the roles that the process has, or that any node which is not removed has.
std::vector<std::string> fabric_roles(const Process& process);
std::vector<std::string> fabric_roles(const Deployment& deployment);

std::string public_msp_directory(const std::string& role);
std::string node_msp_directory(const std::string& role);

// These describe a node's two certificates in a role. The caller sets `name`, and the `hosts` for TLS.
CertificateSpec signing_certificate(const std::string& role);
CertificateSpec tls_certificate(const std::string& role);

// Returns the administrators' certificates. Their paths are relative to the organisation's directory.
std::vector<CertificateSpec> administrator_certificates(const Deployment& deployment);

struct MspFiles {
  Files files;
  std::map<std::string, std::string> authority_files;  // as in Process
};
// Returns the public files of an MSP directory.
MspFiles msp_files(const std::string& role, const std::string& directory);
// Returns the public files in the organisation's directory that do not depend on any host.
MspFiles operator_files(const Deployment& deployment);

// Returns the node's file for each copy in fabric/orderer/consenters/.
std::map<std::string, std::string> consenter_copies(const Process& node);

// Returns the path of the channel's genesis block on the operator's machine.
std::string genesis_path(const Deployment& deployment, const Channel& channel);
std::string own_genesis_file(const Channel& channel);  // relative to the organisation's directory

}  // namespace hanse::deploy
