// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/cli/certificate_files.hpp"

#include <fmt/chrono.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <filesystem>

#include "access/net/tls.hpp"
#include "codec/json_writer.hpp"
#include "crypto/encryption/encrypted_pem.hpp"
#include "crypto/pem_file.hpp"
#include "management/cli/chain_files.hpp"
#include "management/cli/node_process.hpp"

namespace hanse::cli {
namespace {

namespace fs = std::filesystem;

// As the node reads them when it starts or is told to.
Result<void> check(const node::NodeConfig& node) {
  const auto between_nodes = gateway::read_tls(served_gateway(node));
  if (!between_nodes) return pass(between_nodes);
  if (!(*between_nodes)->is_own_authority_known())
    return fail(Code::bad_certificate, "none of the authorities in {} issued {}: renew that one first",
                node.gateway.ca_file, node.gateway.cert_file);
  const auto for_clients = rpc::read_tls(served_rpc(node));
  return for_clients ? Result<void>() : pass(for_clients);
}

// What root makes must be of use to the user that the node runs as.
Result<void> give_to_owner_of_folder(const fs::path& path) {
  struct stat owner{};
  if (::geteuid() == 0 && ::stat(path.parent_path().c_str(), &owner) == 0 &&
      ::lchown(path.c_str(), owner.st_uid, owner.st_gid) != 0)
    return fail(Code::io, "{} cannot be given to the owner of its folder: {}", path.string(), std::strerror(errno));
  return {};
}

Result<void> make_owned_folders(const fs::path& folder) {
  fs::path path;
  for (const fs::path& part : folder) {
    std::error_code failed;
    const bool is_new = fs::create_directory(path /= part, failed);
    if (failed) return fail(Code::io, "{} cannot be made: {}", folder.string(), failed.message());
    if (auto given = is_new ? give_to_owner_of_folder(path) : Result<void>(); !given) return given;
  }
  return {};
}

}  // namespace

Result<Nodes> nodes_in(const std::string& folder) {
  const auto folders = node_folders(folder);
  if (!folders) return pass(folders);
  Nodes nodes;
  for (const std::string& one : *folders) {
    auto config = node::load_node_config(one);
    if (!config) return pass(config);
    nodes.push_back(std::move(*config));
  }
  return nodes;
}

std::vector<std::string> bundles_of(const node::NodeConfig& node) {
  std::vector<std::string> files{node.gateway.ca_file};
  if (const std::string of_clients = served_rpc(node).ca_file; of_clients != files[0]) files.push_back(of_clients);
  return files;
}

void CertificateChange::write(const std::string& path, std::string text, unsigned mode) {
  files_.push_back({path, std::move(text), mode});
}

void CertificateChange::write_as_is(const std::string& path, std::string text, unsigned mode) {
  files_.push_back({path, std::move(text), mode, true});
}

Result<void> CertificateChange::put(const File& file) {
  std::error_code failed;
  if (file.text.empty()) {
    fs::remove(file.path, failed);
    return failed ? fail(Code::io, "{} cannot be removed: {}", file.path, failed.message()) : Result<void>();
  }
  const fs::path path = fs::absolute(file.path, failed);
  if (auto made = make_owned_folders(path.parent_path()); !made) return made;
  const auto stored = file.is_as_stored ? Result<std::string>(file.text) : encryption::as_stored(file.path, file.text);
  if (auto written = stored ? write_small_file(file.path, *stored, file.mode) : pass(stored); !written) return written;
  return give_to_owner_of_folder(path);
}

Result<CertificateChange> CertificateChange::inverse() const {
  CertificateChange before;
  for (const File& file : files_) {
    std::error_code ignored;
    const auto text = fs::exists(file.path, ignored) ? read_small_file(file.path) : Result<std::string>("");
    if (!text) return pass(text);
    before.write_as_is(file.path, *text,
                       static_cast<unsigned>(fs::status(file.path, ignored).permissions() & fs::perms::all));
  }
  return before;
}

Result<void> CertificateChange::apply(const Nodes& nodes) const {
  const auto before = inverse();
  if (!before) return pass(before);
  Result<void> good;
  for (const File& file : files_)
    if (good) good = put(file);
  for (const node::NodeConfig& node : nodes)
    if (good) good = check(node);
  if (good) return good;
  for (const File& file : before->files_)
    if (const auto back = put(file); !back) return fail(Code::io, "{}; and {}", good.error().text, back.error().text);
  return good;
}

void CertificateReport::tell(const Nodes& nodes) {
  for (const node::NodeConfig& node : nodes)
    if (node.failover.port && !node.failover.begins_as_standby)
      next.push_back(
          fmt::format("the standby of {} has the old files until: hanse site sync {}", node.name, node.folder));
  for (const node::NodeConfig& node : nodes)
    if (const auto pid = running_process(node.folder); pid && ::kill(*pid, SIGHUP) == 0) told.push_back(node.name);
    else if (pid) next.push_back(fmt::format("{} runs as another user: sudo kill -HUP {}", node.name, *pid));
}

// Clients show their keys for the certificate with which their node started.
void CertificateReport::tell_of_own_certificates(const Nodes& nodes) {
  tell(nodes);
  std::error_code ignored;
  for (const node::NodeConfig& node : nodes)
    if (std::ranges::count(told, node.name) > 0 && fs::exists(node.folder + "/amop", ignored))
      next.push_back(
          fmt::format("{} knows private topics (hanse amop): start it again when it suits you, or some nodes "
                      "refuse private messages of its clients",
                      node.name));
}

Answer CertificateReport::answer() const {
  Answer answer;
  JsonWriter json;
  json.begin_object();
  for (const auto& [key, lines] : {std::pair("done", &done), {"told", &told}, {"next", &next}}) {
    json.key(key).begin_array();
    for (const std::string& line : *lines) json.text(line);
    json.end_array();
  }
  answer.json = json.end_object().take();
  for (const std::string& line : done) answer.text += line + '\n';
  if (!told.empty()) answer.text += fmt::format("told to read it: {}\n", fmt::join(told, ", "));
  for (const std::string& line : next) answer.text += "next: " + line + '\n';
  return answer;
}

std::string date_of(std::int64_t time_s) { return fmt::format("{:%F}", fmt::gmtime(static_cast<std::time_t>(time_s))); }

}  // namespace hanse::cli
