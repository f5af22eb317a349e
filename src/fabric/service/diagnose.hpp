// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds problems in a node's Fabric files. `hanse doctor` and the running node share these messages.
#pragma once
#include "fabric/service/credentials.hpp"
#include "node/stores/channel_reports.hpp"
#include "protocol/ports/health_port.hpp"

namespace hanse::fabric {

std::optional<port::Problem> expiry_problem(const CertificateValidity& certificate, TimeMs now_ms);
port::Problem lost_store_problem(const node::ChannelFiles& files, const node::ChannelStore& store);

node::ChannelDiagnosis diagnose_files(const node::ChannelFiles& files, TimeMs now_ms);

}  // namespace hanse::fabric
