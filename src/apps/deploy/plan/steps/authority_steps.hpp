// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Replaces the organisation's CA while the chain keeps committing. The file's [ca NAME] section says how far to go, and
// the planner enters a stage only when every host has finished the one before:
//
//   trust    the successor is created, and all processes trust both CAs
//   renew    all certificates are replaced by ones from the successor
//   retire   the old CA is no longer trusted
//
// The organisation's request file tells the other members which of its earlier CAs to trust.
#pragma once

#include "apps/deploy/plan/context.hpp"

namespace hanse::deploy {

// Adds the step that creates a successor, and forecasts the later stages.
void plan_authority_changes(const Context& context, Plan& plan);

// Returns the certificates to trust for the CA in this directory. It is empty if the CA does not exist yet.
std::string trusted_authorities(const Context& context, const std::string& directory);

// Returns true while the certificates of this earlier CA of the organisation are not to be replaced yet.
bool may_keep_certificates_of(const Context& context, const std::string& issuer);

FormerAuthorities own_former_authorities(const Context& context);

// Returns true if the files would end the node's trust in a CA, which closes the sessions that began with it.
bool retires_authority(const ProcessState& state, const Files& wanted);

// These write and read the lines of a request file. They are comments, so that other releases can read the file.
// Errors: bad_encoding, bad_certificate (also for a CA of another organisation).
std::string former_authority_lines(const FormerAuthorities& former);
Result<FormerAuthorities> read_former_authorities(std::string_view requests, const std::string& organisation);

}  // namespace hanse::deploy
