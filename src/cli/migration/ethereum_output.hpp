// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Renders the results of `hanse migrate ethereum`.
#pragma once

#include "apps/migration/handover/check.hpp"
#include "apps/migration/handover/compare.hpp"
#include "apps/migration/handover/handover.hpp"
#include "apps/migration/handover/verify.hpp"
#include "cli/command.hpp"

namespace hanse::cli {

Answer render_migration(const replay::Migration& migration, const replay::MigrationStatus& status);
Answer render_import(const replay::ImportResult& result, const replay::MigrationStatus& status);
Answer render_check(const handover::CheckReport& report, const std::vector<std::string>& skipped);
Answer render_manifest(const handover::Manifest& manifest, const replay::Migration& migration,
                       const replay::MigrationStatus& status);
Answer render_signature(const handover::SignedManifest& result);
Answer render_switch(const handover::SwitchResult& result, const std::string& chain_directory);
Answer render_comparison(const handover::Comparison& result);
Answer render_verification(const handover::Verification& result);

}  // namespace hanse::cli
