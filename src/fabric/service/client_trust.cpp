// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/service/client_trust.hpp"

#include <set>

namespace hanse::fabric {

void ClientTrust::update(net::GrpcServer& server, std::vector<ConfigPtr> configs) {
  std::erase(configs, nullptr);
  if (configs == configs_) return;
  configs_ = std::move(configs);
  std::set<std::string> bundles;
  for (const ConfigPtr& config : configs_)
    for (const auto* organisations : {&config->peers, &config->orderers})
      for (const Organisation& one : *organisations) bundles.insert(config->tls_authorities({one}));
  std::string cas = own_cas_;
  // One organisation's malformed certificate must not lock out the others.
  for (const std::string& bundle : bundles)
    if (x509::read_certificates(bundle)) cas += bundle;
  const auto tls = net::grpc_mutual_tls({"the TLS CAs of the channels", cas}, tls_.certificate, tls_.key);
  if (tls) server.set_tls(*tls);
  else log_.error("cannot update the client_auth CAs; still trusting the previous ones: {}", tls.error().text);
}

}  // namespace hanse::fabric
