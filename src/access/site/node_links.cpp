// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/site/node_links.hpp"

namespace hanse::site {
namespace {

constexpr std::chrono::seconds kFirstAttemptWithin{2};

}  // namespace

Result<void> NodeLinks::open(const ServiceConfig& config, std::size_t threads_per_link, Registry& metrics,
                             const Log& log, const Callbacks& callbacks) {
  const auto link = TRY(link_config(config.link, config.role, Role::node));
  for (std::size_t node = 0; node < config.nodes.size(); ++node) {
    auto address = TRY(net::parse_host_port(config.nodes[node]));
    LinkSide side{
        {.chain_id = config.chain_id},
        Role::node,
        link,
        metrics,
        log.with("site"),
        [this, node, on_open = callbacks.on_open](const Peer& peer) { return on_open(node, *dialers_[node], peer); }};
    side.node_progress = std::make_shared<Bytes>();
    const bool has_standby = node < config.standbys.size();
    if (has_standby) side.config.silence_ms_max = config.link.silence_ms;
    dialers_.push_back(std::make_unique<NodeDialer>(std::move(address), threads_per_link, std::move(side),
                                                    std::bind_front(callbacks.on_ended, node)));
    if (!has_standby) continue;
    auto standby = TRY(net::parse_host_port(config.standbys[node]));
    dialers_.back()->add_standby(std::move(standby));
  }
  return {};
}

void NodeLinks::start() {
  const auto until = std::chrono::steady_clock::now() + kFirstAttemptWithin;
  for (const auto& dialer : dialers_) dialer->start();
  for (const auto& dialer : dialers_) dialer->wait_for_first_attempt(until);
}

void NodeLinks::stop() {
  for (const auto& dialer : dialers_) dialer->stop();
}

Result<void> NodeLinks::reload_certificates(const ServiceConfig& config) {
  const auto link = TRY(link_config(config.link, config.role, Role::node));
  for (const auto& dialer : dialers_) dialer->set_tls(link.tls);
  return {};
}

std::vector<port::Problem> NodeLinks::problems(port::Severity severity) const {
  std::vector<port::Problem> found;
  for (const auto& dialer : dialers_)
    if (auto link_error = dialer->link_error())
      found.push_back({port::ProblemKind::site_link, severity, std::move(*link_error),
                       "start the node if it is down; otherwise check that the chain ID, [site] settings and "
                       "certificates match on both sides, and that their releases can work together",
                       dialer->address()});
  return found;
}

}  // namespace hanse::site
