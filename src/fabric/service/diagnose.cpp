// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/service/diagnose.hpp"

#include <filesystem>

#include "base/text_encoding.hpp"
#include "base/utc_time.hpp"
#include "fabric/chaincode/external_builders.hpp"
#include "fabric/service/settings.hpp"

namespace hanse::fabric {
namespace {

namespace fs = std::filesystem;
using node::ChannelDiagnosis;
using port::ProblemKind;
using port::Severity;

constexpr std::int64_t kExpiryWarningS = 30L * 86'400;
constexpr const char* kFixFile = "fix the file, or correct its path in fabric.ini";

void add_problem(const port::Problem& problem, const char* subject, ChannelDiagnosis& out) {
  out.findings.push_back({problem.severity >= Severity::error, subject, problem.text, problem.fix});
}

// `lacking` names the missing configuration file or section.
void check_unserved(const node::ChannelFiles& files, std::string_view role, const std::string& lacking,
                    ChannelDiagnosis& out) {
  if (std::ranges::count(files.stores(), role, &node::ChannelStore::role) == 0) return;
  out.findings.push_back(
      {false, "config",
       fmt::format("the channels in {} are not served because {} is missing", files.role_folder(role), lacking),
       fmt::format("restore the configuration; if the {} role is no longer needed, move that directory elsewhere and "
                   "remove {}/{}",
                   role, files.marks_folder(), role)});
}

void check_role(const RoleSettings& role, const auto& credentials, ChannelDiagnosis& out) {
  if (!credentials) out.findings.push_back({true, "certificate", credentials.error().text, kFixFile});
  else if (const auto signature = credentials->signer.try_sign({"hanse doctor"}); !signature)
    out.findings.push_back({true, "certificate", signature.error().text, "check the token, its URI and its PIN file"});
  if (credentials)
    for (const std::string& warning : credentials->warnings)
      out.findings.push_back({false, "certificate", warning, "correct the file, or move it out of the MSP directory"});
  out.key_files.push_back(role.tls_key_file);
  std::error_code absent;
  for (const auto& entry : fs::directory_iterator(role.msp_folder + "/keystore", absent))
    out.key_files.push_back(entry.path());
}

void check_builders(const Settings& settings, ChannelDiagnosis& out) {
  const BuilderSettings& external = settings.builders;
  for (const std::string& script : ExternalBuilders(external, settings.files.packages_folder()).missing_scripts())
    out.findings.push_back({false, "config",
                            fmt::format("the external builder script {} is missing or not executable", script),
                            kFixFile});
  std::error_code absent;
  for (const auto& entry : fs::directory_iterator(settings.files.packages_folder(), absent)) {
    if (entry.path().extension() != ".build") continue;
    const auto package = read_build_output({}, entry.path());
    if (!package || package->is_service() ||
        std::ranges::count(external.builders, package->builder, &ExternalBuilder::name) > 0)
      continue;
    out.findings.push_back({false, "config",
                            fmt::format("chaincode {} cannot start without [builder.{}]", entry.path().stem().string(),
                                        printable(package->builder)),
                            "restore that section in fabric.ini"});
  }
}

void check_settings(const Settings& settings, TimeMs now_ms, ChannelDiagnosis& out) {
  const auto lacks = [&](std::string_view role) {
    check_unserved(settings.files, role, fmt::format("[{}] in {}", role, settings.files.settings_file()), out);
  };
  if (settings.orderer) {
    check_role(*settings.orderer, read_orderer_credentials(settings), out);
    out.ports.push_back({"[orderer] port", settings.listen_host, settings.orderer->port});
    out.ports.push_back({"[orderer] admin_port", settings.listen_host, settings.admin_port});
  } else {
    lacks(node::kOrdererRole);
  }
  if (settings.peer) {
    check_role(*settings.peer, read_credentials(*settings.peer), out);
    check_builders(settings, out);
    out.ports.push_back({"[peer] port", settings.listen_host, settings.peer->port});
    out.ports.push_back({"[chaincode] port", kChaincodeHost, settings.chaincode_port});
  } else {
    lacks(node::kPeerRole);
  }
  for (const CertificateValidity& one : certificate_validities(settings))
    if (const auto problem = expiry_problem(one, now_ms)) add_problem(*problem, "certificate", out);
}

void find_unfinished_setup(const fs::path& folder, ChannelDiagnosis& out) {
  constexpr const char* kFix = "run the same `hanse channel new` command again";
  std::error_code absent;
  if (fs::exists(folder / "organizations" / kStagedSettings, absent))
    out.findings.push_back(
        {true, "config", "`hanse channel new` was interrupted before all nodes had a fabric.ini", kFix});
  for (const auto& entry : fs::directory_iterator(folder, absent))
    if (entry.path().string().ends_with(kUnfinishedBlock))
      out.findings.push_back({true, "config",
                              fmt::format("`hanse channel new {}` was interrupted before all nodes had joined",
                                          entry.path().stem().stem().string()),
                              kFix});
}

}  // namespace

std::optional<port::Problem> expiry_problem(const CertificateValidity& certificate, TimeMs now_ms) {
  const auto& [file, from_s, until_s, is_own] = certificate;
  const std::int64_t now_s = now_ms / 1000;
  if (now_s < from_s)
    return {{ProblemKind::certificate, Severity::error,
             fmt::format("the Fabric certificate {} is not valid before {}", file, utc_text(from_s * 1000)),
             "check the system clock; if it is correct, request a new certificate from the CA"}};
  if (until_s - now_s >= kExpiryWarningS) return std::nullopt;
  const bool is_over = now_s > until_s;
  return {{ProblemKind::certificate, is_over ? Severity::error : Severity::warning,
           fmt::format("the Fabric certificate {} {} on {}", file, is_over ? "expired" : "expires",
                       utc_text(until_s * 1000)),
           "renew the certificate with the same key and restart the node; for a CA certificate, also update each "
           "channel's configuration"}};
}

port::Problem lost_store_problem(const node::ChannelFiles& files, const node::ChannelStore& store) {
  return {ProblemKind::disk_failing, Severity::error,
          fmt::format("channel {}, {}: database {} is missing", store.id, store.role, files.folder_of(store)),
          fmt::format("{}stop the node and put the directory back or run `hanse restore`; or run `hanse channel join` "
                      "with {}; if the channel is no longer needed: rm {}",
                      store.role == node::kPeerRole
                          ? "if the node has a standby, first look in the standby's fabric/ and fabric.replaced/; "
                          : "",
                      store.role == node::kPeerRole ? "block 0" : "the block from `peer channel fetch config`",
                      files.mark_of(store))};
}

ChannelDiagnosis diagnose_files(const node::ChannelFiles& files, TimeMs now_ms) {
  ChannelDiagnosis out;
  if (!files.has_settings())
    for (const std::string_view role : node::kChannelRoles) check_unserved(files, role, files.settings_file(), out);
  else if (const auto settings = load_settings(files.folder)) check_settings(*settings, now_ms, out);
  else out.findings.push_back({true, "config", settings.error().text, "fix the file"});
  for (const node::ChannelStore& store : files.lost()) add_problem(lost_store_problem(files, store), "data", out);
  find_unfinished_setup(files.folder, out);
  find_unfinished_setup(fs::path(files.folder) / "..", out);
  return out;
}

}  // namespace hanse::fabric
