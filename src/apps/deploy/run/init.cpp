// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/run/init.hpp"

#include <filesystem>

#include "admin/chain/consortium.hpp"
#include "admin/layout/chain_files.hpp"
#include "admin/layout/deployment_directory.hpp"
#include "admin/layout/starter_policy.hpp"
#include "apps/deploy/file/deployment_file.hpp"
#include "apps/deploy/run/organisation_directory.hpp"
#include "apps/deploy/run/release_trust.hpp"
#include "base/config_file.hpp"
#include "base/text_encoding.hpp"
#include "node/config/config_edit.hpp"
#include "node/config/paths.hpp"
#include "os/files.hpp"

namespace hanse::deploy {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kPlaceholderHosts = 4;

constexpr std::string_view kFileHeader =
    R"(# This file contains no secrets. docs/reference/deployment-file.md lists all keys.

[deployment]
# The path of a Hanse tarball on this machine.
release = {}
# Unless your hanse was unpacked from that tarball, set the packager's public key or the tarball's SHA-256.
{}
{}
# With "no", processes run as the login user and need no privileges.
sudo = yes

# These settings are permanent once the chain exists.
[chain]
id = chain0
groups = {}
# To found the chain with other organisations, list them here.
# founders = bank-b, bank-c, bank-d

# Keys of every node's config.ini, as SECTION.KEY.
[settings]
# log.level = info
)";

std::string absolute_path(const std::string& path) {
  std::error_code ignored;
  return path.empty() ? "" : fs::absolute(path, ignored).lexically_normal().string();
}

std::string starter_text(const InitRequest& request) {
  const std::string key_line = request.release_key.empty()
                                   ? "# release_key = hanse-release.pub"
                                   : "release_key = " + printable(absolute_path(request.release_key));
  const std::string digest_line =
      request.release_sha256.empty() ? "# release_sha256 =" : "release_sha256 = " + printable(request.release_sha256);
  std::string text = fmt::format(kFileHeader, absolute_path(request.release), key_line, digest_line,
                                 request.sm ? "group0:sm" : "group0");
  const std::size_t count = request.hosts.empty() ? kPlaceholderHosts : request.hosts.size();
  for (std::size_t i = 0; i < count; ++i)
    text += fmt::format(
        "\n[host host{0}]\nssh = {1}\n"
        "# address = the address that other hosts use to reach this host, if different\n\n"
        "[node node{0}]\nhost = host{0}\n",
        i, request.hosts.empty() ? fmt::format("USER@HOST{}.invalid", i) : printable(request.hosts[i]));
  return text;
}

}  // namespace

Result<std::string> init_deployment(const InitRequest& request) {
  std::string file = (fs::path(request.directory) / kDeploymentFile).string();
  if (node::path_exists(file))
    return fail(Code::in_use, "{} already exists; edit it, or choose another directory", file);
  if (!node::path_exists(fs::path(request.directory) / kOrganisationCa / "ca.crt")) {
    const std::string name =
        request.organisation.empty() ? admin::folder_name(request.directory) : request.organisation;
    TRY(admin::create_organisation(request.directory, name, request.sm));
  }
  // Nodes that already exist keep their own access settings when they are taken over.
  const std::string policy = fs::path(request.directory) / admin::kDeploymentPolicyFile;
  if (!node::path_exists(policy) && !admin::chain_nodes(request.directory))
    TRY(write_small_file(policy, admin::starter_policy(false), kSecretMode));
  TRY(write_small_file(file, starter_text(request), kPublicMode));
  return file;
}

Result<void> set_release(const std::string& file, const std::string& release, const std::string& sha256) {
  const auto saved = TRY(read_small_file(file));
  std::vector<node::ConfigEdit> edits{{"deployment", "release", printable(absolute_path(release))}};
  if (!sha256.empty()) edits.push_back({"deployment", "release_sha256", printable(sha256)});
  else if (TRY(ConfigFile::parse(saved, file)).find("deployment", "release") != edits.front().value)
    edits.push_back({"deployment", "release_sha256", std::nullopt});
  const auto text = TRY(node::edit_config(saved, file, edits));
  const auto deployment = TRY(load_deployment_text(text, file));
  for (const Host& host : deployment.hosts)
    if (host.release != absolute_path(release))
      return fail(Code::bad_config, "[host {}] has its own release; edit the releases in {} and omit --release",
                  host.name, file);
  for (const auto& [archive, digest] : TRY(hash_archives(deployment)))
    TRY(check_release_trusted(deployment, archive, digest));
  return write_small_file(file, text, kPublicMode);
}

}  // namespace hanse::deploy
