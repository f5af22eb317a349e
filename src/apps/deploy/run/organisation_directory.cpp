// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/run/organisation_directory.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "admin/chain/node_enrolment.hpp"
#include "admin/chain/organisation.hpp"
#include "admin/layout/trust_bundle.hpp"
#include "admin/pki/certificate_files.hpp"
#include "apps/deploy/file/deployment_file.hpp"
#include "apps/deploy/plan/steps/authority_steps.hpp"
#include "apps/deploy/plan/steps/chain_steps.hpp"
#include "apps/deploy/plan/steps/genesis_steps.hpp"
#include "apps/deploy/plan/steps/group_steps.hpp"
#include "apps/deploy/run/fabric_files.hpp"
#include "apps/deploy/run/release_signature.hpp"
#include "apps/deploy/run/saved_backups.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "base/utc_time.hpp"
#include "crypto/x509/x509_revocation.hpp"
#include "keys/pem_file.hpp"
#include "node/config/paths.hpp"
#include "os/files.hpp"

namespace hanse::deploy {
namespace {

namespace fs = std::filesystem;

constexpr std::uintmax_t kArchiveBytesMax = 1u << 30;

Result<std::string> read_named_file(const std::string& path) {
  if (!node::entry_exists(path)) return fail(Code::not_found, "{} does not exist", path);
  return read_text_file(path);
}

Result<std::string> hash_archive(const std::string& path) {
  std::error_code failed;
  const std::uintmax_t size = fs::file_size(path, failed);
  if (failed) return fail(Code::io, "cannot read the release {}: {}", path, failed.message());
  if (size > kArchiveBytesMax) return fail(Code::too_large, "the release {} is larger than 1 GiB", path);
  std::string bytes(size, '\0');
  if (!std::ifstream(path, std::ios::binary).read(bytes.data(), static_cast<std::streamsize>(size)))
    return fail(Code::io, "cannot read the release {}", path);
  if (!bytes.starts_with("\x1f\x8b")) return fail(Code::bad_config, "the release {} is not a .tar.gz file", path);
  return content_digest(bytes);
}

Result<void> load_requests_of(const Deployment& deployment, const std::string& organisation, LocalState& local) {
  const std::string path = deployment.directory + "/" + request_file(organisation);
  const auto saved = TRY(read_small_file(path));
  auto requests = TRY(read_requests(saved, path));
  for (const admin::NodeRequest& request : requests) {
    if (request.organisation != organisation || request.authority != requests.front().authority)
      return fail(Code::bad_config, "{} contains a request from {} that does not belong there", path,
                  request.organisation);
    if (request.chain_id != deployment.chain.chain_id)
      return fail(Code::bad_config, "{} is for chain {}, not {}", path, request.chain_id, deployment.chain.chain_id);
  }
  local.requests[organisation] = std::move(requests);
  const auto text = TRY(decode_text(saved, path));
  local.lost_nodes[organisation] = lost_nodes_in(text);
  const auto lists = revocation_lists_in(text);
  if (!lists) return fail(lists.error(), "{} has an invalid revocation list: {}", path, lists.error().text);
  local.revocation_lists += *lists;
  auto former = read_former_authorities(text, organisation);
  if (!former) return fail(former.error(), "{} has an invalid line about an earlier CA: {}", path, former.error().text);
  local.former_authorities[organisation] = std::move(*former);
  return {};
}

Result<void> load_exchanged_files(const Deployment& deployment, LocalState& local) {
  std::vector<std::string> shared{request_file(deployment.organisation)};
  for (const std::string& founder : deployment.founders)
    if (node::path_exists(deployment.directory + "/" + request_file(founder)))
      TRY(load_requests_of(deployment, founder, local));
  for (const Member& member : deployment.members) {
    TRY(load_requests_of(deployment, member.name, local));
    shared.push_back(invitation_file(member.name));
  }
  for (const admin::GroupPlan& group : deployment.chain.groups) shared.push_back(saved_genesis_file(group.id));
  for (const AddedGroup& group : deployment.added_groups)
    shared.insert(shared.end(), {saved_genesis_file(group.id), proposed_genesis_file(group.id)});
  for (const std::string& name : shared)
    if (auto text = read_small_file(deployment.directory + "/" + name)) local.shared_files[name] = std::move(*text);
  if (deployment.invitation.empty() || !node::path_exists(deployment.invitation)) return {};
  const auto saved = TRY(read_small_file(deployment.invitation));
  local.invitation = TRY(admin::read_invitation(saved, deployment.invitation));
  return {};
}

Result<std::string> load_revocation_lists(const Deployment& deployment) {
  std::string lists = TRY(admin::pem_if_present(deployment.directory + "/" + kOrganisationCa + "/crl.pem"));
  std::set<std::string> received;
  std::error_code failed;
  for (fs::directory_iterator one(deployment.directory, failed), end; one != end; one.increment(failed))
    if (in_lower_case(one->path().extension().string()) == ".crl") received.insert(one->path());
  for (const std::string& path : received) {
    const auto text = TRY(read_text_file(path));
    const auto parsed = x509::parse_revocation_lists(text);
    if (!parsed || parsed->empty())
      return fail(Code::bad_certificate, "{} is not a revocation list in PEM format", path);
    lists += "\n" + text;
  }
  return lists;
}

// An interrupted replacement may have copied the CA that is still the current one.
Result<void> load_predecessors(const Deployment& deployment, LocalState& local) {
  const std::string current = TRY(x509::parse_certificate(local.draft.authority)).name;
  std::error_code failed;
  for (fs::directory_iterator one(deployment.directory + "/" + kOrganisationCa, failed), end; one != end;
       one.increment(failed)) {
    const std::string name = one->path().stem();
    if (one->path().extension() != ".crt" || name == current || name == "ca" ||
        admin::organisation_of(name) != deployment.organisation)
      continue;
    const auto text = TRY(read_text_file(one->path()));
    auto certificates = admin::own_certificates(text);
    if (!certificates) return fail(certificates.error(), "{}: {}", one->path().string(), certificates.error().text);
    local.predecessors[name] = std::move(*certificates);
  }
  return {};
}

// draft_request() would replace a missing key with one that the committee does not know.
Result<void> check_voting_keys(const Deployment& deployment, const LocalState& local) {
  for (const auto& [name, stored] : local.own_requests)
    for (const admin::RequestedGroup& group : stored.request.groups)
      if (const auto path = deployment.directory + "/" + admin::governor_file(group.suite); !node::path_exists(path))
        return fail(Code::not_found, "the voting key {} is missing; restore it from your backup", path);
  return {};
}

// Returns the CA's revocation lists.
Result<std::string> load_issued(const Deployment& deployment, const std::string& authority, LocalState& local) {
  const std::string directory = deployment.directory + "/" + authority;
  auto lists_text = TRY(admin::pem_if_present(directory + "/crl.pem"));
  std::vector<x509::RevocationList> lists;
  if (!lists_text.empty()) lists = TRY(x509::parse_revocation_lists(lists_text));
  std::error_code absent;
  for (fs::directory_iterator one(directory + "/issued", absent), end; one != end; one.increment(absent)) {
    if (one->path().extension() != ".crt") continue;
    auto text = TRY(read_pem_file(one->path()));
    const auto parsed = x509::parse_certificate(text);
    if (!parsed) return fail(parsed.error(), "{}: {}", one->path().string(), parsed.error().text);
    const auto revokes_it = [&](const x509::RevocationList& list) { return x509::revokes(list, *parsed); };
    if (parsed->valid_until_s > wall_clock_ms() / 1000 && std::ranges::none_of(lists, revokes_it))
      local.issued[authority].push_back({parsed->name, parsed->issuer, std::move(text), parsed->valid_until_s});
  }
  return lists_text;
}

Result<void> load_own_requests(const Deployment& deployment, LocalState& local) {
  std::error_code absent;
  for (fs::directory_iterator one(deployment.directory + "/requests", absent), end; one != end; one.increment(absent)) {
    if (one->path().extension() != ".request") continue;
    auto text = TRY(read_text_file(one->path()));
    auto request = TRY(admin::read_request(text, one->path()));
    const std::string name = one->path().stem();
    if (const Process* node = deployment.find_process(name); node != nullptr && node->kind == Kind::node)
      local.own_requests[name] = {std::move(request), std::move(text)};
    else local.unlisted_requests[name] = std::move(request);
  }
  return {};
}

Result<void> load_process_files(const Deployment& deployment, const Process& process, LocalState& local) {
  for (const CertificateSpec& certificate : process.certificates) {
    if (local.authorities.contains(certificate.authority)) continue;
    auto text = TRY(admin::pem_if_present(deployment.directory + "/" + certificate.authority + "/ca.crt"));
    if (!text.empty()) local.authorities[certificate.authority] = std::move(text);
  }
  // A node that has returned to Air mode may still have certificates to revoke.
  if (const std::string site = kSiteAuthorities + process.name;
      process.kind == Kind::node && node::path_exists(deployment.directory + "/" + site))
    local.site_lists[site] = TRY(load_issued(deployment, site, local));
  return {};
}

}  // namespace

std::string deployment_file_at(const std::string& path) {
  std::error_code ignored;
  return fs::is_directory(path, ignored) ? (fs::path(path) / kDeploymentFile).string() : path;
}

Result<Deployment> load_deployment(const std::string& path) {
  const std::string file = deployment_file_at(path);
  if (!node::path_exists(file))
    return fail(Code::not_found, "{} does not exist; create it with `hanse deploy init`", file);
  const auto saved = TRY(read_small_file(file));
  return load_deployment_text(saved, file);
}

Result<Deployment> load_deployment_text(std::string_view saved, const std::string& file) {
  const auto authority = read_text_file(fs::path(file).parent_path() / kOrganisationCa / "ca.crt");
  if (!authority)
    return fail(authority.error(), "{} must be in an organisation's directory (see `hanse deploy init`): {}", file,
                authority.error().text);
  const auto certificate = TRY(x509::parse_certificate(*authority));
  return parse_deployment(saved, file, admin::organisation_of(certificate.name), read_named_file);
}

Result<std::map<std::string, std::string>> hash_archives(const Deployment& deployment) {
  std::map<std::string, std::string> digests;
  for (const Host& host : deployment.hosts)
    if (!digests.contains(host.release)) digests[host.release] = TRY(hash_archive(host.release));
  for (const auto& [archive, expected] : deployment.expected_digests)
    if (digests.contains(archive) && digests[archive] != expected)
      return fail(Code::bad_config, "{} has the SHA-256 {}, but release_sha256 in {} is {}", archive, digests[archive],
                  deployment.file, expected);
  if (deployment.release_keys.empty()) return digests;
  for (const auto& [archive, digest] : digests) TRY(verify_release(archive, digest, deployment.release_keys));
  return digests;
}

Result<LocalState> load_local_state(const Deployment& deployment, std::map<std::string, std::string> archives) {
  LocalState local{.archives = std::move(archives)};
  local.history = TRY(admin::read_deployment_history(deployment.directory));
  local.revocation_lists = TRY(load_revocation_lists(deployment));
  for (const Process& process : deployment.processes) TRY(load_process_files(deployment, process, local));
  TRY(load_own_requests(deployment, local));
  TRY(load_issued(deployment, kOrganisationCa, local));
  TRY(check_voting_keys(deployment, local));
  local.draft = TRY(admin::draft_request(deployment.directory, deployment.chain));
  TRY(load_predecessors(deployment, local));
  TRY(load_exchanged_files(deployment, local));
  TRY(load_fabric_files(deployment, local));
  TRY(load_saved_backups(deployment, local));
  return local;
}

Result<std::vector<admin::NodeRequest>> read_requests(std::string_view saved, const std::string& name) {
  constexpr std::string_view kHeader = "[request]";
  const auto text = TRY(decode_text(saved, name));
  std::vector<admin::NodeRequest> requests;
  for (std::size_t start = 0; start < text.size() || requests.empty();) {
    if (requests.size() == admin::kNodeCountMax)
      return fail(Code::too_large, "{} has more than {} requests", name, admin::kNodeCountMax);
    const std::size_t header = text.find(kHeader, start);
    const std::size_t end = header == text.npos ? text.size() : std::min(text.find(kHeader, header + 1), text.size());
    requests.push_back(TRY(admin::read_request(std::string_view(text).substr(start, end - start), name)));
    start = end;
  }
  return requests;
}

std::string own_request_path(const Deployment& deployment, const std::string& node) {
  return deployment.directory + "/requests/" + node + ".request";
}

}  // namespace hanse::deploy
