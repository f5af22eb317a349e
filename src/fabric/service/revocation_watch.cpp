// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/service/revocation_watch.hpp"

#include "fabric/ca/settings.hpp"
#include "fabric/msp/msp_folder.hpp"
#include "keys/pem_file.hpp"
#include "node/revocation/revocation_record.hpp"

namespace hanse::fabric {
namespace {

namespace fs = std::filesystem;

std::string record_file_in(const std::string& node_folder) { return node_folder + "/revoked.crl"; }

port::Problem revocation_problem(std::string text, std::string advice) {
  return {port::ProblemKind::certificate, port::Severity::warning, std::move(text), std::move(advice)};
}

}  // namespace

void RevocationWatch::add_organisation(const FabricMspConfig& msp, const std::string& msp_folder,
                                       const std::string& tls_cas) {
  Authorities& own = authorities_[msp.name];
  for (const auto* certificates : {&msp.root_certs, &msp.intermediate_certs})
    for (const std::string& pem : *certificates) own.signing += pem + "\n";
  own.tls += tls_cas + "\n";
  msp_folders_.push_back(msp_folder);
}

void RevocationWatch::update(std::vector<ConfigPtr> configs) {
  std::erase(configs, nullptr);
  FileVersions files = list_files();
  const bool has_changed = files != files_ || configs != configs_;
  files_ = std::move(files);
  configs_ = std::move(configs);
  if (has_changed) read_sources();
  if ((has_changed || !saved_) && !lists_.empty()) saved_ = node::merge_into_record(node_folder_, {.lists = lists_});
}

std::vector<port::Problem> RevocationWatch::problems() const {
  std::vector<port::Problem> all = problems_;
  if (!saved_)
    all.push_back(revocation_problem("cannot record Fabric revocations: " + saved_.error().text,
                                     "fix the cause; until then, a restart with older files could undo them"));
  return all;
}

RevocationWatch::FileVersions RevocationWatch::list_files() const {
  std::set<fs::path> paths{record_file_in(node_folder_),
                           fs::path(node_folder_) / ca::kLinkInNode / ca::kRevocationFile};
  for (const std::string& folder : msp_folders_) paths.merge(msp_files_in(fs::path(folder) / "crls"));
  FileVersions files;
  for (const fs::path& path : paths) {
    std::error_code absent;
    const auto written = fs::last_write_time(path, absent);
    if (absent != std::errc::no_such_file_or_directory) files[path] = {written, fs::file_size(path, absent)};
  }
  return files;
}

void RevocationWatch::read_sources() {
  problems_.clear();
  for (const auto& [file, version] : files_) {
    const auto pem = read_pem_file(file);
    if (const auto added = pem ? add_lists(*pem) : pass(pem); !added)
      problems_.push_back(
          revocation_problem(fmt::format("cannot read the revocation list {}: {}", file, added.error().text),
                             "replace it with a readable PEM file"));
  }
  for (const ConfigPtr& config : configs_)
    for (const auto& [msp_id, own] : authorities_)
      if (const Msp* msp = config->msps->find(msp_id))
        for (const std::string& pem : msp->config().revocation_lists)
          std::ignore = add_lists(pem);  // The MSP has parsed it already.
  std::set<std::string> checked;         // The peer and the orderer each have a configuration of a channel.
  for (const ConfigPtr& config : configs_)
    if (checked.insert(config->id).second) check_channel(*config);
}

Result<void> RevocationWatch::add_lists(std::string_view pem) {
  for (const auto& [msp_id, own] : authorities_) {
    const std::string lists = TRY(x509::keep_lists_of(own.signing + own.tls, pem));
    revoked_.add(msp_id, lists);
    lists_ = TRY(x509::merge_revocation_lists(lists, lists_));
  }
  return {};
}

void RevocationWatch::check_channel(const ChannelConfig& config) {
  for (const auto& [msp_id, own] : authorities_) {
    const Msp* const msp = config.msps->find(msp_id);
    if (msp == nullptr) continue;
    RevokedCertificates all;
    for (const std::string& pem : msp->config().revocation_lists)
      all.add(msp_id, x509::keep_lists_of(own.signing, pem).value_or(""));
    const std::size_t listed_count = all.size();
    all.add(msp_id, x509::keep_lists_of(own.signing, lists_).value_or(""));
    if (all.size() == listed_count) continue;
    problems_.push_back(revocation_problem(
        fmt::format("channel {} does not list {} revoked certificate(s) of {}, so other nodes may still accept them",
                    config.id, all.size() - listed_count, msp_id),
        fmt::format("run `hanse channel update {} --dir {} --revoke {}={}`", config.id, node_folder_, msp_id,
                    record_file_in(node_folder_))));
  }
}

}  // namespace hanse::fabric
