// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/run/fabric_files.hpp"

#include "admin/chain/node_enrolment.hpp"
#include "apps/deploy/file/fabric_layout.hpp"
#include "base/utc_time.hpp"
#include "crypto/x509/x509_keys.hpp"
#include "keys/pem_file.hpp"
#include "node/config/paths.hpp"
#include "node/journal/staged_files.hpp"
#include "os/files.hpp"

namespace hanse::deploy {
namespace {

std::set<std::string> public_fabric_paths(const Deployment& deployment) {
  std::set<std::string> paths;
  const MspFiles written = operator_files(deployment);
  for (const auto& [path, text] : written.files) paths.insert(path);
  for (const auto& [path, authority] : written.authority_files) paths.insert(path);
  for (const CertificateSpec& spec : administrator_certificates(deployment)) paths.insert(spec.file);
  for (const Process& node : deployment.processes)
    for (const auto& [copy, original] : consenter_copies(node)) paths.insert(copy);
  return paths;
}

}  // namespace

Result<void> load_fabric_files(const Deployment& deployment, LocalState& local) {
  const std::string root = deployment.directory + "/";
  Files& files = local.fabric_files.files;
  for (const std::string& path : public_fabric_paths(deployment))
    if (node::path_exists(root + path)) files[path] = TRY(read_small_file(root + path));
  for (const CertificateSpec& spec : administrator_certificates(deployment)) {
    if (!files.contains(spec.file) || !node::path_exists(root + spec.key_file)) continue;
    const auto key = TRY(read_pem_file(root + spec.key_file));
    if (x509::certifies_key(files[spec.file], key)) local.fabric_files.certified_keys.insert(spec.file);
  }
  for (const Channel& channel : deployment.channels)
    if (const std::string path = genesis_path(deployment, channel); node::path_exists(path))
      local.genesis_blocks[channel.name] = TRY(read_small_file(path));
  return {};
}

Result<std::string> create_identity(const Deployment& deployment, const Step& step, const IssueCertificate& issue) {
  for (const CertificateSpec& spec : step.certificates) {
    const std::string key_file = deployment.directory + "/" + spec.key_file;
    const auto request = TRY(admin::request_certificate(key_file, spec.name, Suite::standard));
    const auto certificate = TRY(issue(spec, request));
    TRY(save_public_files(deployment, {{spec.file, certificate}}));
  }
  return "";
}

Result<std::string> create_channel(const Deployment& deployment, const Step& step) {
  if (node::path_exists(deployment.directory + "/" + step.path))
    return fail(Code::in_use, "{} already exists", step.path);
  const auto block = TRY(fabric::create_genesis(step.genesis, wall_clock_ms()));
  TRY(save_public_files(deployment, {{step.path, block}}));
  return "its genesis block is " + step.path;
}

Result<void> save_public_files(const Deployment& deployment, const Files& files) {
  for (const auto& [name, content] : files) {
    const std::string path = deployment.directory + "/" + name;
    TRY(node::create_parent_directories(path));
    TRY(write_small_file(path, content, kPublicMode));
  }
  return {};
}

}  // namespace hanse::deploy
