// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs a command that changes certificates, keys or trust: it completes an interrupted predecessor, plans the change,
// validates it, commits it through the journal, and has nodes, standbys and services reload.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>

#include "admin/pki/certificate_files.hpp"

namespace hanse::admin {

enum class PkiScope : std::uint8_t {
  files,         // no node has to reload
  certificates,  // changes the own certificates of the nodes in the directory
  membership,    // changes the chain files of these nodes
  trust,         // changes whom nodes accept; includes the nodes that share a site's services with them
};

struct PkiChange {
  std::string folder;     // of a chain, an organisation, a node or a CA
  std::string operation;  // such as "client new payments"
  PkiScope scope = PkiScope::trust;
  bool needs_nodes = true;  // false: it also works where only the CA is kept
  bool runs_once = false;   // if it resumes an interrupted run of the same operation, it is not planned again
  Risks accepted = {};
  // It waits for the running processes. A node with a damaged config.ini or TLS file does not block it: that node is
  // not planned for, and applies the change from its record of revocations.
  bool revokes = false;
  bool expels = false;  // It removes an organisation. As with `revokes`, a failing audit log does not block it.
};

using PkiPlanner =
    std::function<Result<void>(const Nodes& nodes, CertificateChange& change, CertificateReport& report)>;

// Returns where a command for the canonical path `folder` keeps its journal. Commands for a chain and for one of its
// nodes change the same files, so they share the journal next to ca/.
std::filesystem::path journal_directory(const std::filesystem::path& folder);

// Errors: those of `plan`, ChangeJournal, validate_staged_tls() and check_staged_trust_keeps_quorums().
Result<CertificateReport> run_pki_change(const PkiChange& command, const PkiPlanner& plan);

}  // namespace hanse::admin
