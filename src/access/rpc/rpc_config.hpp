// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The settings of the ports that server.hpp serves.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "access/rpc/version.hpp"
#include "net/http/origin_policy.hpp"
#include "net/http/plain.hpp"
#include "net/tls/tls.hpp"

namespace hanse::rpc {

struct RpcConfig {
  std::string listen_host = "127.0.0.1";
  // None: not served. 0: any free port; the server tells which.
  std::optional<std::uint16_t> web3_port, native_port, console_port;
  std::vector<std::string> web3_groups;  // for which the owner of the server calls add_web3_path()
  // PEM files of the native port (net::TlsContext); none: without TLS only.
  std::string ca_file, cert_file, key_file;
  std::string node_ca_file;  // of the port between nodes, whose revocation lists may stand among those for clients
  std::vector<std::string> protocols;       // as in net::TlsFiles
  net::Plain plain = net::Plain::loopback;  // who may come to the native port without TLS
  std::string client_version = std::string("hanse/") + kVersion;
  std::size_t body_bytes_max = 10'240'000;
  std::size_t batch_count_max = 1'000;  // requests in one batch
  std::size_t batch_reply_bytes_max = 25'000'000;
  bool javascript_tracers = false;              // web3: whether debug_trace… runs programs of its clients
  std::uint32_t receipt_timeout_ms = 60'000;    // native sendTransaction: how long it waits for the decided receipt
  net::OriginPolicy allowed = {};               // web3 and native: browser origins and host names
  std::optional<std::uint16_t> wasm_port = {};  // shares all other settings with the native port
  std::string access_policy_file = {};          // Empty: every client may call every method.
  // PEM files of the Web3 port. Without a certificate it has no TLS. With a CA it requires client certificates.
  std::string web3_ca_file = {}, web3_cert_file = {}, web3_key_file = {};
  std::optional<net::Plain> web3_plain = {};        // Unset: `loopback` if the port has a certificate, otherwise `all`.
  std::optional<bool> secures_remote_clients = {};  // See check_clients_secured() in access_config.hpp.
  // Addresses and CIDR ranges of the other machines that may read metrics and problems.
  std::optional<std::vector<std::string>> monitoring_clients = {};
};

// As the native port reads its PEM files; none: it is without TLS.
Result<std::shared_ptr<const net::TlsContext>> read_tls(const RpcConfig& config);
// Reads the PEM files of the Web3 port. Returns null if it has no certificate.
Result<std::shared_ptr<const net::TlsContext>> read_web3_tls(const RpcConfig& config);

}  // namespace hanse::rpc
