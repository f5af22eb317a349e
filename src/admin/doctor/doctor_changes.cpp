// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <algorithm>
#include <filesystem>
#include <set>

#include "admin/doctor/doctor.hpp"
#include "admin/layout/chain_files.hpp"
#include "admin/layout/site_folder.hpp"
#include "admin/pki/authority_files.hpp"
#include "admin/pki/trust_quorum.hpp"
#include "crypto/x509/x509_keys.hpp"
#include "keys/certificate_files.hpp"
#include "keys/pem_file.hpp"
#include "node/config/paths.hpp"
#include "node/journal/change_journal.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

std::set<fs::path> journal_directories(const fs::path& folder) {
  std::set<fs::path> directories{folder, folder / "ca"};
  if (node::path_exists(folder / "config.ini")) directories.insert(folder.parent_path());
  for (const std::string& node : node_folders(folder).value_or(std::vector<std::string>()))
    directories.insert({fs::path(node), fs::path(node) / kStandbyName});
  return directories;
}

void look_at_ca_key(const std::string& folder, Findings& out) {
  const std::string ca = authority_folder(folder);
  const auto certificate = read_pem_file(ca + "/ca.crt");
  const auto key = read_open_key_file(ca + "/ca.key");
  if (!certificate || !key) return;
  if (const auto matches = x509::check_authority_keys({*certificate, *key}); !matches)
    out.push_back({false, "certificate", fmt::format("{}/ca.key: {}", ca, matches.error().text),
                   "if `hanse certificate new-authority` was interrupted, run it again; otherwise restore the key"});
}

bool lacks_revocations(const std::string& bundle, const std::string& lists) {
  const auto relevant = x509::keep_lists_of(read_pem_file(bundle).value_or(""), lists);
  const std::vector<x509::RevocationList> none;
  std::set<std::string> missing;
  for (const x509::RevocationList& list : x509::parse_revocation_lists(relevant.value_or("")).value_or(none))
    missing.insert(list.serials.begin(), list.serials.end());
  for (const x509::RevocationList& list : x509::load_revocation_lists(net::revocation_file(bundle)).value_or(none))
    for (const std::string& serial : list.serials) missing.erase(serial);
  return !missing.empty();
}

}  // namespace

Findings find_interrupted_changes(const std::string& folder) {
  Findings out;
  std::error_code ignored;
  fs::path path = fs::weakly_canonical(fs::absolute(folder, ignored), ignored);
  if (!path.has_filename()) path = path.parent_path();
  for (const fs::path& directory : journal_directories(path)) {
    const auto records = node::interrupted_changes(directory);
    if (!records) out.push_back({false, "change", records.error().text, "then run the interrupted command again"});
    for (const node::JournalRecord& record : records.value_or(std::vector<node::JournalRecord>()))
      out.push_back({false, "change",
                     fmt::format("`{}` was interrupted in {} and is incomplete", record.operation, directory.string()),
                     "run it again: " + record.command_line});
  }
  if (const std::string unfinished = path.string() + ".unfinished"; fs::exists(unfinished, ignored))
    out.push_back({false, "change", unfinished + " is left over from an interrupted command, and may contain keys",
                   "rerun the command that creates the directory, or delete the leftover directory"});
  if (out.empty()) look_at_ca_key(folder, out);
  return out;
}

void look_at_pending_trust(const node::NodeConfig& config, Findings& out) {
  const std::string file = authority_folder(config.folder) + "/crl.pem";
  const auto lists = read_pem_file(file);
  if (lists &&
      std::ranges::any_of(bundles_of(config), [&](const auto& bundle) { return lacks_revocations(bundle, *lists); }))
    out.push_back({false, "certificate", fmt::format("the node accepts certificates that {} revokes", file),
                   fmt::format("hanse certificate install {} {}", config.folder, file)});
  // Other checks report a node that cannot be queried.
  for (const std::string& group : groups_halted_by_access_lists(config).value_or(std::vector<std::string>()))
    out.push_back({false, "config",
                   fmt::format("with the current [p2p] allow and deny lists in config.ini, this node will lose the "
                               "quorum of group {} at its next reload",
                               group),
                   "remove the rejected sealers from that group first, or correct the lists",
                   "docs/operate/runbooks/network.md#rejected-connections"});
}

}  // namespace hanse::admin
