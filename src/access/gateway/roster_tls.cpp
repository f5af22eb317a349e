// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reloads the certificates of a running gateway.
#include "access/gateway/roster.hpp"
#include "net/tls/tls_reload.hpp"

namespace hanse::gateway {

Result<std::shared_ptr<const net::TlsContext>> read_tls(const GatewayConfig& files) {
  auto tls = TRY(net::TlsContext::from_files(files.ca_file, files.cert_file, files.key_file, net::TlsPeers::nodes,
                                             files.client_ca_file, files.protocols));
  if (files.distrusted_cas.empty()) return tls;
  net::TlsFiles all = tls->files();
  all.distrusted = files.distrusted_cas;
  return net::TlsContext::from(std::move(all), net::TlsPeers::nodes);
}

Result<std::shared_ptr<const net::TlsContext>> read_next_tls(const GatewayConfig& files,
                                                             const net::TlsContext& present) {
  auto tls = TRY(read_tls(files));
  if (!tls->is_own_authority_known() && present.is_own_authority_known())
    return fail(Code::bad_certificate, "no CA in {} issued this node's certificate {}; renew the certificate first",
                files.ca_file, files.cert_file);
  return tls;
}

Result<void> Roster::reload_certificates() {
  std::shared_ptr<const net::TlsContext> tls = local_.tls();
  auto reloaded = net::reload_tls(tls, read_next_tls(local_.config, *tls), net::TlsPeers::nodes);
  set_tls(tls);
  return reloaded;
}

// The context is replaced first, so a session that starts concurrently is checked either here or when it starts.
void Roster::set_tls(const std::shared_ptr<const net::TlsContext>& tls) {
  local_.warn_if_refused(*tls);
  local_.set_tls(tls);
  listener_->set_tls(tls);
  home().post([this, tls] { link_config_.tls = tls; });
  std::lock_guard lock(live_mutex_);
  for (const auto& session : live_) session->judge_by(tls);
}

}  // namespace hanse::gateway
