// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Derives the files that a process should have, and compares them with those on its host.
#pragma once

#include "apps/deploy/plan/context.hpp"
#include "crypto/x509/x509.hpp"

namespace hanse::deploy {

struct WantedFiles {
  Files files;
  std::vector<CertificateSpec> certificates;  // those that must be issued; they are absent from `files`
  std::vector<std::string> details;           // one line for each certificate
  // The digests of config.ini as it was before groups were added on the host, which starts them without a restart.
  std::set<std::string> earlier_configs = {};
};

// The copy of a CA is empty until an earlier step has created the CA.
WantedFiles wanted_files(const Context& context, const Process& process, const admin::Invitation& chain);

// Returns why a new certificate is needed, or an empty string.
std::string reason_to_issue(const Context& context, const ProcessState& state, const CertificateSpec& spec);

bool is_revoked(const x509::Certificate& certificate, const std::string& lists_text);

struct FileChanges {
  std::vector<std::string> details;
  bool needs_restart = false;
};

FileChanges compare_files(const Process& process, const ProcessState& state, const WantedFiles& wanted);

}  // namespace hanse::deploy
