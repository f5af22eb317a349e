// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the sections of all kinds of process have in common: a host, a port offset, settings for the configuration file
// (`rpc.listen_host = ...`) and public files (`file.conf/access.ini = ...`).
#pragma once

#include <functional>

#include "apps/deploy/file/deployment.hpp"
#include "apps/deploy/file/section.hpp"
#include "node/config/config_edit.hpp"

namespace hanse::rpc {
struct RpcConfig;
}

namespace hanse::deploy {

// A process while the file is being read. One section's reader may add defaults to another's draft.
struct ProcessDraft {
  Section section;
  Process process;
  std::uint16_t port_offset = 0;
  std::vector<node::ConfigEdit> defaults = {};  // The user's settings override them.

  void set(std::string config_section, std::string key, std::string value);
  // Sets a port, shifted by `port_offset`.
  void set_port(std::string config_section, std::string key, std::uint16_t port);
};

// Reads the section's host, port offset and files.
ProcessDraft start_draft(Section section, Kind kind, const Deployment& deployment);

// If the section has `web3_hosts`, adds a certificate for the Web3 port.
void read_web3_hosts(ProcessDraft& draft, const Deployment& deployment);

// Returns the defaults with the settings of `shared` sections and then the draft's own applied. If `validate` rejects
// the text, the error is recorded at the setting that caused it.
std::string build_config(ProcessDraft& draft, std::vector<Section> shared,
                         const std::function<Result<void>(const std::string& text)>& validate);

// Adds the client and monitoring ports, and sets `monitoring`.
void add_rpc_ports(Process& process, const rpc::RpcConfig& config);

// Fails if the ports accept clients from other machines without the protection that `remote_clients` demands.
Result<void> check_remote_clients(const rpc::RpcConfig& config, bool has_policy, bool has_web3_tls);

}  // namespace hanse::deploy
