// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/gateway/gateway.hpp"

#include "access/gateway/roster.hpp"

namespace hanse::gateway {

Result<std::unique_ptr<Gateway>> Gateway::start(GatewayConfig config, NodeIdentity node,
                                                std::vector<GroupMembership> groups, Registry& metrics, Log log,
                                                ProcessMessages processes, InSite site) {
  auto roster = TRY(Roster::start(std::move(config), std::move(node), std::move(groups), std::move(processes),
                                  std::move(site), metrics, std::move(log)));
  return std::unique_ptr<Gateway>(new Gateway(std::move(roster)));
}

Gateway::Gateway(std::unique_ptr<Roster> roster) : roster_(std::move(roster)) {}
Gateway::~Gateway() = default;

void Gateway::multicast(const std::string& group_id, std::span<const NodeId> to, std::shared_ptr<const Bytes> message) {
  roster_->multicast(group_id, to, std::move(message));
}
void Gateway::broadcast(const std::string& group_id, std::shared_ptr<const Bytes> message) {
  roster_->broadcast(group_id, std::move(message));
}
std::vector<NodeId> Gateway::connected(const std::string& group_id) const { return roster_->connected(group_id); }
void Gateway::send_to_process(const Hash& process, std::shared_ptr<const Bytes> message) {
  roster_->send_to_process(process, std::move(message));
}
Result<void> Gateway::set_lists(const std::vector<std::string>& allow, const std::vector<std::string>& deny) {
  auto lists = TRY(AccessLists::parse(allow, deny));
  roster_->set_lists(std::move(lists));
  return {};
}
Result<void> Gateway::set_peers(const std::vector<std::string>& addresses) { return roster_->set_peers(addresses); }
Result<void> Gateway::reload_certificates() { return roster_->reload_certificates(); }
std::vector<Neighbour> Gateway::neighbours() const { return roster_->neighbours(); }
Outlook Gateway::outlook(const std::string& group_id) const { return roster_->outlook(group_id); }
Result<void> Gateway::add_group(GroupMembership group) { return roster_->add_group(std::move(group)); }
void Gateway::remove_group(const std::string& group_id) { roster_->remove_group(group_id); }
void Gateway::set_tls(const std::shared_ptr<const net::TlsContext>& tls) { roster_->set_tls(tls); }
void Gateway::look_again() { roster_->look_again(); }
void Gateway::release(const Hash& process) { roster_->release(process); }
std::uint16_t Gateway::port() const { return roster_->port(); }
GatewayStats Gateway::stats() const { return roster_->stats(); }

}  // namespace hanse::gateway
