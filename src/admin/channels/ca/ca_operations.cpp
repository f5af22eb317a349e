// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/channels/ca/ca_operations.hpp"

#include <csignal>
#include <nlohmann/json.hpp>

#include "admin/pki/clock_check.hpp"
#include "base/encoding/percent_coding.hpp"
#include "base/text_encoding.hpp"
#include "base/utc_time.hpp"
#include "fabric/ca/server.hpp"
#include "keys/pem_file.hpp"
#include "os/sd_notify.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::fabric::ca {

Result<void> run_authority(const std::string& folder,
                           const std::function<void(const std::string& name, const std::string& url)>& on_ready,
                           const Notify& notify) {
  const Settings settings = TRY(load_settings(folder));
  const auto certificate = TRY(read_pem_file(settings.path(kCertificateFile)));
  TRY(admin::check_may_issue(folder, certificate, wall_clock_ms(), admin::AuthorityKind::fabric));
  node::allow_open_files();
  std::signal(SIGPIPE, SIG_IGN);
  const node::StopSignals stop;
  const Log log = TRY(Log::open({}));
  const auto server = TRY(Server::start(settings, log.with("ca")));
  const std::string& host = settings.listen_host;
  if (!settings.has_tls && !host.starts_with("127.") && host != "::1" && host != "localhost")
    notify(fmt::format("warning: the CA listens on {} without TLS, so passwords and tokens can be intercepted", host));
  on_ready(settings.name, server->url());
  if (const auto sent = sd_notify("READY=1"); !sent) notify(sent.error().text);
  stop.wait();
  return {};
}

Result<void> reset_password(const std::string& folder, const std::string& id, const std::string& password) {
  if (id.empty()) return fail(Code::bad_request, "the ID must not be empty");
  if (password.empty() || !is_utf8(password))
    return fail(Code::bad_request, "the password must be UTF-8 and not empty");
  const Settings settings = TRY(load_settings(folder));
  Authority authority = TRY(Authority::open(settings));
  TRY(authority.call_as_operator("PUT", "/identities/" + percent_encode(id), {{"secret", password}}));
  return {};
}

}  // namespace hanse::fabric::ca
