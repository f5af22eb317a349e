// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/executors/executor_service.hpp"

#include "access/rpc/monitoring.hpp"
#include "access/site/node_links.hpp"
#include "base/cores.hpp"
#include "node/executors/executors.hpp"
#include "node/executors/worker.hpp"

namespace hanse::node {
namespace {

executors::WorkerConfig worker_config(const site::ServiceConfig& config) {
  return {.threads = std::clamp<std::size_t>(config.threads.value_or(core_count()), 1, executors::kThreadsMax),
          .cache_bytes = (config.cache_mb << 20) / std::max<std::size_t>(1, config.nodes.size()),
          .machine = executors::this_machine()};
}

class ExecutorService final : public site::Service {
 public:
  ExecutorService(const site::ServiceConfig& config, Log log)
      : config_(config), log_(std::move(log)), worker_(worker_config(config), metrics_) {}
  ~ExecutorService() override {
    links_.stop();
    log_.info("stopped");
  }

  Result<void> start() {
    const auto on_open = [this](std::size_t, site::NodeDialer& dialer, const site::Peer& peer) {
      if (peer.hello.build != kVersion)
        log_.warn("{} will send no jobs: it runs {}, but this executor runs {}", peer.name, peer.hello.build, kVersion);
      auto end = worker_.join(peer.channel);
      dialer.set_ready();
      return end;
    };
    TRY(links_.open(config_, 1, metrics_, log_, {on_open}));
    TRY(console_.open(config_.rpc, metrics_, [this] { return links_.problems(port::Severity::not_ready); }));
    links_.start();
    return {};
  }

  void reload() override {
    log_.flush();
    if (const auto taken = links_.reload_certificates(config_)) log_.info("reloaded certificates");
    else log_.error("cannot reload certificates: {}", taken.error().text);
  }

 private:
  const site::ServiceConfig config_;
  const Log log_;
  Registry metrics_;
  executors::Worker worker_;
  site::NodeLinks links_;
  rpc::MonitoringPort console_;
};

}  // namespace

Result<std::unique_ptr<site::Service>> start_executor_service(const site::ServiceConfig& config) {
  const auto opened = TRY(Log::open(config.log));
  const Log log = opened.with(site::name_of(config.role));
  auto service = std::make_unique<ExecutorService>(config, log);
  if (const auto started = service->start(); !started) {
    log.error("cannot start: {}", started.error().text);
    return pass(started);
  }
  log.info("serving {} node(s), version {}", config.nodes.size(), config.rpc.client_version);
  return service;
}

}  // namespace hanse::node
