// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#define DEPLOY_JSON_CODEC
#include "apps/deploy/check/check_messages.hpp"

#include "apps/deploy/agent/json_codec.hpp"

namespace hanse::deploy {

DEPLOY_MESSAGE(ClockReading, time_ms)
DEPLOY_MESSAGE(ClockRequest, sample)
DEPLOY_FIELDS(DiskFacts, directory, error, free_bytes, free_files, kind, sync_us)
DEPLOY_MESSAGE(HostFacts, system, page_bytes, cores, memory_bytes, systemd_version, enforces_selinux,
               lowest_unprivileged_port, disks, open_files_max, user_manager_error, can_linger)
DEPLOY_MESSAGE(InspectRequest, processes)
DEPLOY_FIELDS(PortState, use, detail)
DEPLOY_MESSAGE(PortStates, ports)
DEPLOY_FIELDS(WantedPort, process, listen_host, number, is_probed)
DEPLOY_MESSAGE(ListenRequest, ports, token)
DEPLOY_MESSAGE(ProbeResults, failures)
DEPLOY_MESSAGE(ProbeRequest, tokens)

}  // namespace hanse::deploy
