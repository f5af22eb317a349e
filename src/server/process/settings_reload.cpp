// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Applies changed lists, certificates and policies to a running node, and publishes the settings that are in force.
#include "server/backup/channels.hpp"
#include "server/process/node_process_private.hpp"

namespace hanse::node {

gateway::GatewayConfig NodeProcess::Impl::with_record(gateway::GatewayConfig p2p) const {
  const std::size_t listed_count = p2p.deny.size();
  p2p.deny = with_revoked_nodes(std::move(p2p.deny), access->record());
  for (const std::string& id : std::span(p2p.deny).subspan(listed_count))
    log.warn(
        "node {0} stays denied, although [p2p] deny does not list it; to accept it: hanse revocation lift {1} node:{0}",
        id, settings.folder);
  return p2p;
}

void NodeProcess::Impl::reload_lists() {
  const auto read = load_node_config(settings.folder);
  const gateway::GatewayConfig p2p = with_record(read ? read->gateway : settings.gateway);
  auto taken = gateway->set_lists(p2p.allow, p2p.deny);
  if (!read) taken = pass(read);
  if (!taken) return log.error("cannot reload the allow and deny lists: {}", taken.error().text);
  settings.gateway.allow = read->gateway.allow;
  settings.gateway.deny = read->gateway.deny;
  log.info("reloaded peer lists: {} allowed (0: all), {} denied", p2p.allow.size(), p2p.deny.size());
  if (const auto dialled = gateway->set_peers(p2p.peers)) settings.gateway.peers = p2p.peers;
  else log.error("cannot reload [p2p] peers: {}", dialled.error().text);
}

// Every port reloads, so that an error in the files of one does not hold up a revocation on another.
Result<void> NodeProcess::Impl::reload_port_certificates() {
  const std::array results{gateway->reload_certificates(), rpc ? rpc->reload_certificates() : Result<void>(),
                           site_ports->reload_certificates()};
  const auto* const failed = std::ranges::find(results, false, &Result<void>::has_value);
  access->note_trust(failed == results.end());
  return failed == results.end() ? Result<void>() : *failed;
}

void NodeProcess::Impl::reload_certificates(const Result<void>& recorded) {
  auto taken = recorded ? reload_port_certificates() : recorded;
  if (taken && console) {
    const auto tls = console->read_tls();
    if (!tls) taken = pass(tls);
    else if (*tls) rpc->set_console_tls(*tls);
  }
  certificates.set_refusal(taken ? "" : taken.error().text);
  if (!taken) return log.error("cannot reload certificates: {}", taken.error().text);
  certificates.refresh(settings, metrics);
  log.info("reloaded certificates, CAs and revocation lists");
}

// Loads the files for the ports that a primary has not opened yet.
Result<void> NodeProcess::Impl::load_access_files() {
  NodeConfig next = settings;
  apply_takeover_settings(next);
  if (!gateway) settings.gateway = std::move(next.gateway);
  settings.rpc = std::move(next.rpc);
  if (!gateway) certificates.refresh(settings, metrics);
  TRY(access->reload());
  if (!gateway) access->note_trust(true);
  return {};
}

// The record comes first, so that the other process is not offered an old CA file, and again for what has arrived.
void NodeProcess::Impl::exchange_settings() {
  auto taken = access->update_record();
  if (failover->sync_settings(true)) taken = access->update_record();
  if (taken) taken = failover->reload_certificates();
  if (!taken) log.error("cannot reload the failover certificates: {}", taken.error().text);
}

void NodeProcess::reload() {
  impl_->log.flush();
  if (impl_->key_service) impl_->key_service->request_check();
  if (impl_->failover) impl_->exchange_settings();
  const auto recorded = impl_->access->reload();
  if (impl_->failover) impl_->failover->note_loaded_files();
  if (recorded && !impl_->gateway) impl_->access->note_trust(true);
  if (impl_->stands_by()) {
    impl_->takeover_check.update(impl_->settings, impl_->threads.steady_ms(), true);
  } else if (impl_->gateway) {
    if (impl_->rpc) impl_->access->apply_tls(*impl_->rpc);
    impl_->site_ports->set_client_access(impl_->access->for_services());
    impl_->reload_lists();
    impl_->reload_certificates(recorded);
    if (impl_->console) impl_->console->reload();
  }
  impl_->publish_settings();
}

void NodeProcess::Impl::publish_settings() {
  if (!running_settings) return;
  ConfigValues values = config_values(settings);
  values.insert(fabric_values.begin(), fabric_values.end());
  const auto published = running_settings->publish({.folder = settings.folder,
                                                    .values = {values.begin(), values.end()},
                                                    .policy = access->gate().policy_files(),
                                                    .stands_by = stands_by(),
                                                    .trust = access->trust()});
  if (!published) log.warn("commands cannot see which settings are in force: {}", published.error().text);
}

void NodeProcess::publish_settings() {
  impl_->running_settings.emplace(impl_->settings.folder);
  impl_->publish_settings();
}

}  // namespace hanse::node
