// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Stops the parts of a node, from the clients inwards.
#include <algorithm>
#include <chrono>

#include "os/poll_until.hpp"
#include "server/process/node_process_private.hpp"

namespace hanse::node {

NodeProcess::Impl::~Impl() {
  if (backups) backups->request_stop();
  if (rpc)
    rpc->drain([this] {
      for (GroupSlot& group : groups) group.dismiss_clients();
    });
  if (failover) failover->use_console(nullptr);
  console.reset();  // its answers go to the server's threads, which take no requests any more
  rpc.reset();
  development_index.close();
  if (site_ports) site_ports->close_all_but_gateways();
  hand_over();
  proofs.close();
  if (site_ports) site_ports->close();
  to_gateway.close();  // the hosts still run and send: none of them may be inside when it goes
  gateway.reset();
  if (failover) failover->use_amop(nullptr);
  amop.reset();
  for (GroupSlot& group : groups) group.close();
  fabric.reset();
  failover.reset();
  if (answered_token) remove_groups_report(settings.folder);
  log.info("stopped");
}

// All groups and channels hand over at the same time, so the time limit does not grow with their number.
void NodeProcess::Impl::hand_over() {
  if (failover && failover->pair().role() != failover::Pair::Role::primary) return;  // It must not speak for the node.
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(group::kHandoverMsMax);
  for (GroupSlot& group : groups) group.begin_handover();
  if (fabric) fabric->begin_handover();
  const auto has_handed_over = [&] {
    return std::ranges::all_of(groups, &GroupSlot::has_handed_over) && (!fabric || fabric->has_handed_over());
  };
  if (!poll_until(deadline, has_handed_over, std::chrono::milliseconds(2)))
    log.warn("not all sealers acknowledged the shutdown within {} ms; stopping anyway", group::kHandoverMsMax);
}

}  // namespace hanse::node
