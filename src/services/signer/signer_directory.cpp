// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/signer/signer_directory.hpp"

#include <filesystem>
#include <nlohmann/json.hpp>

#include "base/text_encoding.hpp"
#include "client/outbox/node.hpp"
#include "net/http/http_client.hpp"
#include "os/files.hpp"
#include "services/signer/signer_config.hpp"
#include "sqlite/statements.hpp"

namespace hanse::signer {
namespace {

namespace fs = std::filesystem;

constexpr std::uint32_t kProbeTimeoutMs = 3'000;

Result<void> check_sender_node(const net::ServerUrl& url, const std::string& group) {
  const auto node = TRY(outbox::connector(url, group, kProbeTimeoutMs)());
  if (TRY(node->identify()).is_partial) return fail(Code::not_supported, "it lacks block 0");
  if (!TRY(node->status({})).has_ids)
    return fail(Code::not_supported, "its group lacks {}, so a lost outbox would pay again", kPaymentIdsKey);
  return {};
}

Result<void> copy_outbox(const fs::path& from, const fs::path& to) {
  const auto database = TRY(sqlite::open_database(from, sqlite::Access::read));
  TRY(sqlite::run_script(database.get(), "PRAGMA busy_timeout = 30000"));
  const std::array<nlohmann::json, 1> path{to.string()};
  TRY(sqlite::run_statement(database.get(), "VACUUM INTO ?1", path));
  return {};
}

}  // namespace

bool is_signer_directory(const std::string& folder) {
  std::error_code ignored;
  return fs::exists(config_file_of(folder), ignored);
}

SignerDiagnosis examine_signer(const std::string& folder) {
  const auto config = load_signer_config(folder);
  if (!config) return {.problems = {{"config", config.error().text, "correct the file"}}};
  SignerDiagnosis found;
  for (const net::ServerUrl& url : config->sender.nodes)
    if (const auto usable = check_sender_node(url, config->sender.group); !usable)
      found.problems.push_back({"peer", fmt::format("the node {} is not usable: {}", url, usable.error().text),
                                "run `hanse doctor` on that node, or correct [sender] rpc"});
  if (!config->cert_file.empty()) {
    found.unchecked.emplace_back("its health, because it uses TLS; request /healthz");
    return found;
  }
  net::IoPool io(1);
  const auto health =
      net::HttpClient(io, {.host = config->listen_host, .port = config->port, .timeout_ms = kProbeTimeoutMs})
          .get_and_wait("/healthz");
  found.is_running = health && health->body.contains("accounts_blocked");
  if (!found.is_running)
    found.problems.push_back(
        {"port", fmt::format("no signer responds on port {}", config->port), "run `hanse signer run`"});
  else if (health->status != 200)
    found.problems.push_back(
        {"key", "a key or an account cannot send: " + printable(health->body), "read the signer's output"});
  return found;
}

Result<std::vector<std::string>> back_up_signer(const std::string& folder, const std::string& to) {
  TRY(load_signer_config(folder));
  std::error_code error;
  if (fs::exists(to, error) && !fs::is_empty(to, error)) return fail(Code::bad_request, "{} is not empty", to);
  const std::vector<fs::directory_entry> entries{
      fs::recursive_directory_iterator(folder, fs::directory_options::follow_directory_symlink, error), {}};
  if (!error) fs::create_directories(to, error);
  if (!error) fs::permissions(to, fs::perms::owner_all, error);
  std::vector<std::string> left_out;
  for (const fs::directory_entry& entry : entries) {
    const fs::path name = entry.path().lexically_relative(folder), copy = to / name, top = *name.begin();
    if (error) break;
    if (name == "signer.ini" || name.native().ends_with("-journal")) continue;
    if (top != "keys" && top != "outbox" && top != "signed.log") {
      left_out.push_back(name);
      continue;
    }
    if (entry.is_directory(error)) fs::create_directory(copy, error);
    else if (name.extension() == ".db") TRY(copy_outbox(entry, copy));
    else fs::copy_file(entry, copy, error);
    if (!error) TRY(sync_path(copy));
    if (!error) TRY(sync_path(copy.parent_path()));
  }
  if (error) return fail(Code::io, "cannot copy {} to {}: {}", folder, to, error.message());
  // No signer can run from an interrupted backup, because this file comes last.
  TRY(write_small_file(config_file_of(to), TRY(read_small_file(config_file_of(folder))), kSecretMode));
  return left_out;
}

}  // namespace hanse::signer
