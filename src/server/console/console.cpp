// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/console.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>

#include "access/auth/gate.hpp"
#include "access/auth/policy/policy_file.hpp"
#include "base/display/name_list.hpp"
#include "crypto/tokens.hpp"
#include "net/tls/tls.hpp"
#include "node/settings/running_settings.hpp"
#include "os/files.hpp"
#include "server/console/api.hpp"
#include "server/console/page_files.hpp"
#include "server/console/verification/etherscan.hpp"

namespace hanse::console {
namespace {

constexpr std::size_t kWorkerCount = 4;
// For each identity provider. The short queue keeps the wait bounded while a provider hangs.
constexpr std::size_t kProviderWorkerCount = 2, kProviderJobsMax = 16;
constexpr std::size_t kRequestBytesMax = 2 * kTransactionBytesMax + (64u << 10);
constexpr std::chrono::seconds kTraceKeptFor{60};

// The group that wallets reach on the Web3 port. The page takes "-" for the first group that runs.
std::string wallet_group(const NodeContext& node) {
  for (const Ledger& ledger : node.ledgers())
    if (ledger.endpoint.suite == Suite::standard) return ledger.id();
  return "-";
}

net::HttpResponse page_or_redirect(const NodeContext& node, const net::HttpRequest& request, std::string_view path) {
  const auto location = explorer_location(path, wallet_group(node));
  if (!location) return page_file(request, path);
  net::HttpResponse response = plain_response(302, *location);
  // The address is relative, because a proxy may serve the console under a path.
  std::string root = ".";
  for (auto depth = std::ranges::count(path, '/'); depth > 1; --depth) root += "/..";
  response.fields.push_back({"Location", root + *location});
  return response;
}

std::unique_ptr<Database> open_database(const NodeContext& node, std::vector<Finding>& startup_findings) {
  const std::string folder = node::console_folder(node.config.folder);
  ::mkdir(folder.c_str(), S_IRWXU);  // Database::open() reports any failure.
  auto opened = Database::open(node.config.storage == node::StorageEngine::memory ? "" : folder + "/console.db");
  if (opened) return std::move(*opened);
  node.log.error("cannot open the console database: {}", opened.error().text);
  startup_findings.push_back(
      {"database", "console", true, "",
       "console users, labels and receivers are unavailable, and changes will be lost on restart: " +
           opened.error().text,
       "restore the file, or move it aside to start with an empty database, then restart the node", 0,
       kConsoleRunbook});
  return std::move(Database::open("").value());
}

std::string write_owner_token(const NodeContext& node) {
  const std::string token = random_token();
  if (const auto written =
          write_small_file(node::console_token_file(node.config.folder), token + "\n", kSecretMode, false);
      !written)
    node.log.warn("cannot write the token file, so `hanse console` will not work: {}", written.error().text);
  return token;
}

Result<std::shared_ptr<const net::TlsContext>> tls_of(const node::NodeConfig& config) {
  if (config.console.cert_file.empty()) return nullptr;
  return net::TlsContext::for_browsers(config.console.cert_file, config.console.key_file);
}

// Commands edit [p2p] peers without a restart, because a new member dials the others.
std::optional<Finding> find_unapplied_settings(const std::string& folder) {
  constexpr TimeMs kEditedWithinMs = 10'000;
  const auto running = node::read_running_settings(folder);
  if (!running || running->pid != ::getpid()) return std::nullopt;
  const auto differences = node::find_setting_differences(folder, *running);
  std::vector<std::string> names;
  if (!differences) names.emplace_back("config.ini, which has an error");
  for (const node::SettingDifference& one : differences.value_or(std::vector<node::SettingDifference>()))
    if (one.name != "[p2p] peers") names.push_back(one.name);
  const auto saved = running->policy.path.empty() ? running->policy : auth::read_policy_files(running->policy.path);
  if (!saved || *saved != running->policy) names.emplace_back("the access policy");
  if (names.empty()) return std::nullopt;
  return Finding{.key = "settings",
                 .kind = "console",
                 .text = "these settings are saved but not in force: " + some_of(names),
                 .fix = "run `hanse doctor` on the node's machine, which says how to apply them",
                 .lasts_ms_min = kEditedWithinMs,
                 .runbook = runbook_for("settings")};
}

}  // namespace

struct Console::Impl {
  Impl(NodeContext node_context, std::shared_ptr<const net::TlsContext> tls)
      : node(std::move(node_context)), tls(std::move(tls)) {
    if (node.config.console.sign_in_file.empty()) return;
    ldap_workers.emplace(kProviderWorkerCount, kProviderJobsMax);
    oidc_workers.emplace(kProviderWorkerCount, kProviderJobsMax);
    if (const auto loaded = load_sign_in(); !loaded)
      node.log.error("only local users can log in to the console: {}", loaded.error().text);
  }
  ~Impl() { stop.request_stop(); }

  void handle(net::HttpRequest request, net::HttpReply reply);
  void forget_old();
  Result<bool> load_sign_in();
  std::vector<Finding> own_findings() const;
  Workers& workers_for(std::string_view path, bool is_post);
  net::HttpResponse answer_any_api(const net::HttpRequest& request, std::string_view path) const;

  const NodeContext node;
  const std::shared_ptr<const net::TlsContext> tls;  // second owner: the server
  const std::vector<net::HttpField> fields = security_fields(node.config.console.signers);
  std::stop_source stop;
  std::vector<Finding> startup_findings;
  const std::unique_ptr<Database> database = open_database(node, startup_findings);
  const std::string owner_token = write_owner_token(node);
  Users users{*database};
  SignIn sign_in{node.config.console.sign_in_file, *database, node.log, stop.get_token()};
  AuditTrail trail{*database, node.audit, node.config.folder, node.log};
  AmopTester amop{node.amop};
  HandlerState kept;
  Watch watch{node, *database, [this] { return own_findings(); }, [this] { forget_old(); }, stop.get_token()};
  const Services services{node, *database, users, sign_in, trail, watch, amop, kept, stop.get_token()};
  Workers workers{kWorkerCount};
  Workers compiler_workers{kWorkerCount};
  std::optional<Workers> ldap_workers, oidc_workers;
};

// The settings are recorded at startup too, because a restart also applies an edited file.
Result<bool> Console::Impl::load_sign_in() {
  Result<bool> changed = sign_in.reload();
  if (changed && !*changed) return changed;
  trail.record_in_chain({.source = "node",
                         .action = "load sign-in settings",
                         .target = std::filesystem::path(node.config.console.sign_in_file).filename().string(),
                         .outcome = changed ? "ok" : "failed",
                         .detail = changed ? sign_in.describe_roles() : changed.error().text});
  return changed;
}

std::vector<Finding> Console::Impl::own_findings() const {
  std::vector<Finding> found = startup_findings;
  if (auto settings = find_unapplied_settings(node.config.folder)) found.push_back(std::move(*settings));
  if (const std::string problem = sign_in.problem(); !problem.empty())
    found.push_back({"sign-in", "console", true, "", "cannot load the sign-in settings: " + problem,
                     "correct the file, then send SIGHUP to the node", 0, kSignInRunbook});
  return found;
}

// A compiler, or a provider that hangs, must not delay other requests, least of all local logins.
Workers& Console::Impl::workers_for(std::string_view path, bool is_post) {
  if (is_post && (path.ends_with("/compile") || path.ends_with("/verify-contract") || etherscan_group(path)))
    return compiler_workers;
  if (ldap_workers && path.ends_with("/login-ldap")) return *ldap_workers;
  if (oidc_workers && (path.ends_with("/login-oidc") || path.ends_with("/login-oidc-start"))) return *oidc_workers;
  return workers;
}

net::HttpResponse Console::Impl::answer_any_api(const net::HttpRequest& request, std::string_view path) const {
  const auto api = [this](const net::HttpRequest& call) { return answer_api(services, owner_token, call); };
  const auto group = etherscan_group(path);
  return group ? answer_etherscan(request, group->empty() ? wallet_group(node) : *group, api) : api(request);
}

void Console::Impl::forget_old() {
  amop.forget_old_topics();
  const std::lock_guard lock(kept.mutex);
  if (std::chrono::steady_clock::now() - kept.traced_at > kTraceKeptFor) {
    kept.traced.clear();
    kept.calls.reset();
  }
}

void Console::Impl::handle(net::HttpRequest request, net::HttpReply reply) {
  // Second owner: the job, which is dropped if the queue is full.
  const auto answer = [this, reply = std::make_shared<net::HttpReply>(std::move(reply))](net::HttpResponse response) {
    response.fields.insert(response.fields.end(), fields.begin(), fields.end());
    (*reply)(std::move(response));
  };
  if (!is_private(request, node.config.rpc.listen_host) &&
      (node.gate == nullptr || !node.gate->read_credential(request).is_private))
    return answer(plain_response(
        403, tls ? "remote access to the console requires https://"
                 : "remote access to the console requires TLS; set [console] certificate and key, or use `ssh -L`"));
  const std::string path = request.target.substr(0, request.target.find('?'));
  const bool is_api = path.starts_with(kApiPath) || etherscan_group(path);
  if (!is_api && request.method != "GET" && request.method != "HEAD")
    return answer(plain_response(405, "this path requires GET"));
  if (!is_api && !path.starts_with(kCompilerPath)) return answer(page_or_redirect(node, request, path));
  const std::size_t bytes = request.body.size();
  Workers& pool = workers_for(path, request.method == "POST");
  Workers::Job job = [this, request = std::move(request), path, is_api, answer] {
    if (!is_api) return answer(compiler_file(request, path));
    net::HttpResponse response = answer_any_api(request, path);
    response.fields.push_back({"Cache-Control", "no-store"});
    answer(std::move(response));
  };
  if (!pool.post(job, bytes)) answer(plain_response(503, "the console is busy; try again"));
}

Console::Console(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Console::~Console() = default;

Result<std::unique_ptr<Console>> Console::start(NodeContext node) {
  auto tls = TRY(tls_of(node.config));
  return std::unique_ptr<Console>(new Console(std::make_unique<Impl>(std::move(node), std::move(tls))));
}

Database& Console::database() { return *impl_->database; }

rpc::Pages Console::pages() { return {std::bind_front(&Impl::handle, impl_.get()), kRequestBytesMax, impl_->tls}; }

void Console::reload() {
  const std::string& path = impl_->node.config.console.sign_in_file;
  if (path.empty()) return;
  if (const auto loaded = impl_->load_sign_in()) impl_->node.log.info("reloaded {}", path);
  else impl_->node.log.error("cannot reload the sign-in settings, keeping the current ones: {}", loaded.error().text);
  impl_->sign_in.confirm_soon();
}

Result<std::shared_ptr<const net::TlsContext>> Console::read_tls() const { return tls_of(impl_->node.config); }

}  // namespace hanse::console
