// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse deploy monitoring`: writes what Prometheus and Grafana need to watch a deployment. It contacts no host.
//
//   prometheus.yml                          written only if it is missing, so that the operator can edit it
//   hanse-targets.json                      nodes and services; Prometheus rereads it when it changes
//   hanse-export-targets.json               exporters
//   hanse-alerts.yaml                       from the release
//   grafana/datasources/hanse.yaml          written only if it is missing
//   grafana/dashboards/hanse.yaml           likewise
//   grafana/dashboards/hanse/hanse.json     from the release
#pragma once

#include "apps/deploy/file/deployment.hpp"

namespace hanse::deploy {

struct ScrapeTarget {
  std::string process, host;
  std::string address;  // HOST:PORT
  bool is_exporter = false;
  bool is_loopback_only = false;  // Prometheus cannot reach it yet.
};

// Returns a target for each process that serves metrics and is not removed.
std::vector<ScrapeTarget> scrape_targets(const Deployment& deployment);

struct MonitoringFiles {
  std::vector<std::string> written, kept;  // paths
  std::vector<ScrapeTarget> targets;
  std::vector<std::string> warnings;
};

// Errors: io, and bad_config if the release has no alert rules or dashboard.
Result<MonitoringFiles> write_monitoring_files(const Deployment& deployment, const std::string& directory);

// {"written": [path], "kept": [path], "targets": [{"process", "host", "address", "loopback_only"}], "warnings": [text]}
std::string json_of(const MonitoringFiles& files);

}  // namespace hanse::deploy
