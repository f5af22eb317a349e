// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/chaincode/builder_port.hpp"

#include "crypto/x509/x509_server.hpp"
#include "fabric/lifecycle/json_file.hpp"

namespace hanse::fabric {
namespace {

constexpr auto kRunValidity = x509::Validity::days(3650);

}  // namespace

Result<BuilderPort> BuilderPort::open(net::IoLoop& loop, const BuilderSettings& settings, net::GrpcMethods methods) {
  BuilderPort port;
  port.ca_ = TRY(x509::create_authority("chaincode-ca", kRunValidity));
  const auto own = TRY(x509::issue_server(port.ca_, "peer", std::span(&settings.advertised_host, 1), kRunValidity));
  net::GrpcServerConfig config{.address = {settings.listen_host, settings.port}};
  config.tls =
      TRY(net::grpc_mutual_tls({"CA", port.ca_.certificate}, {"certificate", own.certificate}, {"key", own.key}));
  port.server_ = TRY(net::GrpcServer::start(loop, std::move(config), std::move(methods)));
  port.address_ = net::to_text(net::HostPort{settings.advertised_host, port.server_->port()});
  return port;
}

Result<RunCredentials> BuilderPort::issue(const std::string& package_id, const std::string& msp_id) const {
  const auto client = TRY(x509::issue(ca_, "chaincode", x509::Usage::client, kRunValidity));
  const auto certificate = TRY(x509::parse_certificate(client.certificate));
  const Json json{{"chaincode_id", package_id}, {"peer_address", address_},     {"client_cert", client.certificate},
                  {"client_key", client.key},   {"root_cert", ca_.certificate}, {"mspid", msp_id}};
  return RunCredentials{json.dump(-1, ' ', false, Json::error_handler_t::replace), certificate.fingerprint};
}

}  // namespace hanse::fabric
