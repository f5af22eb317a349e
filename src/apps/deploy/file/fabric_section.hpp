// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads what deploy.ini says about Hyperledger Fabric: the `fabric` keys of a node, and the [fabric] and [channel NAME]
// sections.
#pragma once

#include "apps/deploy/file/process_section.hpp"

namespace hanse::deploy {

// A setting with this prefix belongs to fabric.ini.
constexpr std::string_view kFabricPrefix = "fabric.";

// Reads the MSP IDs. Call it before the nodes are read.
void read_fabric(Section section, Deployment& deployment);

// Adds the fabric.ini, certificates and ports of the node's roles, if it has any. `settings` is the [settings] section.
void add_fabric_roles(ProcessDraft& node, Section settings, const Deployment& deployment);

// Reads the channels, and adds their health checks to the nodes. Call it after the nodes are read.
void read_channels(SectionList& sections, Deployment& deployment);

}  // namespace hanse::deploy
