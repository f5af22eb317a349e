// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/config/node_config.hpp"

#include "base/duration.hpp"
#include "base/encoding/url_parts.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "net/client/server_ca.hpp"
#include "node/config/backup_settings.hpp"
#include "node/config/config_keys.hpp"
#include "node/config/group_status.hpp"
#include "node/config/memory_budget.hpp"
#include "node/config/paths.hpp"
#include "node/config/service_config.hpp"

namespace hanse::node {
namespace {

using namespace keys;

// They stand in the page's content policy, which a semicolon would add to.
bool is_origin(const std::string& text) {
  const UrlParts url(text);
  const auto is_allowed = [](unsigned char c) {
    return std::isalnum(c) != 0 || std::string_view(".-:[]").contains(static_cast<char>(c));
  };
  return url.is_http_or_https() && !url.after_scheme.empty() && std::ranges::all_of(url.after_scheme, is_allowed);
}
constexpr List kOrigins{"origins such as `https://host:port`", is_origin};

// These forms omit a key that has its default, to keep rarely used keys out of the file.
struct TextUnlessEmpty : Text {
  std::optional<std::string> write(const std::string& value) const {
    return value.empty() ? std::nullopt : std::optional(value);
  }
};
struct NumberUnlessDefault : Number {
  std::uint64_t usual;
  std::optional<std::string> write(std::uint64_t value) const {
    return value == usual ? std::nullopt : Number::write(value);
  }
};
struct FlagUnlessYes : Choice {
  FlagUnlessYes() : Choice{"no, yes"} {}
  std::optional<std::string> write(bool value) const { return value ? std::nullopt : Choice::write(value); }
  std::string shown(bool value) const { return value ? "yes" : "no"; }
};
struct FlagUnlessNo : FlagUnlessYes {
  std::optional<std::string> write(bool value) const { return value ? Choice::write(value) : std::nullopt; }
};

struct RoleUnlessNone : Choice {
  RoleUnlessNone() : Choice{kConsoleRoles} {}
  std::optional<std::string> write(ConsoleRole role) const {
    return role == ConsoleRole::none ? std::nullopt : Choice::write(role);
  }
};

// An empty value is the choice to do without TLS (server_tls.hpp).
struct ServerCa : Path {
  Wrong read(const std::string& text, std::string& out) const {
    out = text.empty() ? std::string(net::kNoTls) : absolute(folder, text);
    return std::nullopt;
  }
  std::optional<std::string> write(const std::string& path) const {
    return path == net::kNoTls ? std::string() : Path::write(path);
  }
};

// A value of 0 means that the key is unset.
struct Duration {
  Wrong read(const std::string& text, std::int64_t& out_s) const {
    out_s = parse_duration(text).value_or(0);
    return out_s == 0 ? Wrong(text) : std::nullopt;
  }
  std::optional<std::string> write(std::int64_t value_s) const {
    return value_s == 0 ? std::nullopt : std::optional(duration_text(value_s));
  }
  std::string values() const { return std::string(kDurationSyntax); }
};

// clang-format off: a table
void backup_keys(BackupSettings& backup, const Path& path, auto&& key) {
  key("backup", "directory", backup.directory, path, "Directory for [scheduled backups](../operate/backup-and-archive.md#schedule-backups). If unset, the node takes none. Changes to this section apply without a restart.");
  key("backup", "every", backup.every_s, Duration(), "Time from the start of one backup to the start of the next.");
  key("backup", "keep", backup.keep, Number{1, 100'000, "backups"}, "How many verified backups to keep.");
}
// clang-format on

BackupSettings read_backup_keys(const std::string& folder, Reader& reader) {
  BackupSettings backup;
  backup_keys(backup, Path{folder}, reader);
  if (backup.directory.empty() && (reader.file.find("backup", "every") || reader.file.find("backup", "keep")))
    reader.refuse("backup", "directory", "is missing");
  return backup;
}

constexpr char kEncryptionPage[] = R"(
# encryption.ini

This file in a node's directory enables [encryption at rest](../operate/encryption.md). `hanse encryption` writes it.
Edit `[service]` only if the same key service has moved; to switch services, run `hanse encryption rotate`.
It sets one of `password_file`, `vault_url` and `pkcs11`. Paths are relative to the file.

| Key | Description |
|---|---|
| `[service] password_file` | File whose first line is the password. |
| `[service] vault_url` | URL of a Vault or OpenBao transit key: `https://HOST:8200/v1/transit/keys/NAME`. |
| `[service] vault_token_file` | Required with `vault_url`. File whose first line is the token. |
| `[service] vault_ca` | The server's CA certificate, in PEM format. Defaults to the system's CAs. |
| `[service] pkcs11` | PKCS#11 URI of an AES key, including `module-path` and `pin-source`. |
| `[key] cipher` | `aes-256-gcm` or `sm4-gcm`. |
| `[key] id`, `wrapped` | The public ID of the node's encryption key, and that key wrapped by the service. |
| `[key] earlier` | Previous keys, encrypted with the current key. Old backups and archives need them. |
)";

// Every key, in the order of the file: section, key, the member that it sets, what it may be, what it means to an
// operator, and its traits (key_traits.hpp). Reading, refusing, writing and docs/reference/config.md follow from this
// list. The defaults are those of the members.
// clang-format off: a table
void for_each_key(auto& config, auto&& key) {
  auto& p2p = config.gateway;
  auto& site = config.site;
  auto& console = config.console;
  auto& failover = config.failover;
  auto& limits = config.limits;
  const Path path{config.folder};
  constexpr std::uint64_t kMiB = 1u << 20, kGiB = 1u << 30;

  key("node", "name", config.name, Text(), "Display name of the node.", kPerProcess);
  key("node", "chain", config.chain_id, Text(), "Chain ID. Must be the same on every node.", kPerProcess);

  key("p2p", "listen_host", p2p.listen_host, Text(), "Listen address for peer connections. `0.0.0.0` listens on all interfaces.", kAtTakeover | kPerProcess);
  key("p2p", "listen_port", p2p.listen_port, kPort, "Port for peer connections. 0 picks a free port.", kAtTakeover | kPerProcess);
  key("p2p", "peers", p2p.peers, kAddresses, "Peers to connect to. The list may include this node's own address.", kAtTakeover | kReloads | kMayLag);
  key("p2p", "ca", p2p.ca_file, path, "Required. The chain's [CA certificates](../operate/certificates.md), in PEM format.", kAtTakeover | kAdmits);
  key("p2p", "certificate", p2p.cert_file, path, "Required. This node's certificate, in PEM format.", kAtTakeover);
  key("p2p", "key", p2p.key_file, path, "Required. Private key for `certificate`, in PEM format.", kAtTakeover);
  key("p2p", "protocols", p2p.protocols, kProtocols, "[TLS protocols](../operate/sm-crypto.md) accepted from peers. Outgoing connections use the first. Defaults to all that the certificates support, with `tls` first.", kAtTakeover | kAdmits);
  key("p2p", "allow", p2p.allow, kNodeIds, "If not empty, only these nodes may connect. Otherwise any node with a certificate from a trusted CA may connect.", kAtTakeover | kReloads | kAdmits);
  key("p2p", "deny", p2p.deny, kNodeIds, "Nodes whose connections are rejected.", kAtTakeover | kReloads | kAdmits);
  key("p2p", "frame_bytes_max", p2p.frame_bytes_max, Number{kMiB, 256 * kMiB, "bytes"}, "Maximum size of a message between nodes.", kAtTakeover);
  key("p2p", "queue_bytes_max", p2p.queue_bytes_max, Number{kMiB, 4 * kGiB, "bytes"}, "Maximum size of each peer's send queue. When it is full, new messages are dropped and counted.", kAtTakeover);
  key("p2p", "peer_bytes_per_second_max", p2p.peer_bytes_per_second_max, Number{0, kNoMax, "bytes"}, "Rate limit for incoming traffic from each peer. 0 means unlimited.", kAtTakeover);

  rpc_keys(config.rpc, path, key);

  key("site", "listen_host", site.listen_host, Text(), "Listen address for connections from the node's [services](../operate/scale-out.md).", kPerProcess);
  key("site", "rpc_port", site.rpc_port, kPort, "Port for RPC services. Disabled if unset.", kPerProcess);
  key("site", "gateway_port", site.gateway_port, kPort, "Port for gateway services, which then handle all peer connections. If unset, the node connects to its peers directly.", kPerProcess);
  key("site", "executor_port", site.executor_port, kPort, "Port for [executors](../operate/scale-out.md). Disabled if unset.", kPerProcess);
  link_keys(site.link, path, key);
  key("executors", "check", config.executors.check, Choice{"twice, once"}, "`twice` accepts a result only if two executors agree. `once` accepts a single result, so executors must be as trustworthy as the node.");
  key("executors", "node_executes", config.executors.node_executes, Choice{"no, yes"}, "Whether the node also runs a share of the work that it could offload to executors.");
  key("failover", "port", failover.port, Number{1, 65535}, "Port for replication between a [primary and its standby](../operate/high-availability.md), on `[site] listen_host`. Failover is disabled if unset.", kPerProcess);
  key("failover", "peer", failover.peer, Text(), "Required with `port`. The `host:port` of the other process in the pair.", kPerProcess);
  key("failover", "etcd", failover.etcd, kAddresses, "Required with `port`. Endpoints of the etcd cluster that records which process is the primary.", kPerProcess);
  key("failover", "key", failover.key, Text(), "Required with `port`. The pair's key in etcd. Nothing else may use this key.", kPerProcess);
  key("failover", "begins_as", failover.begins_as_standby, Choice{"primary, standby"}, "This process's role when the pair first starts. After that, etcd determines the role.", kPerProcess);
  auto& etcd = failover.etcd_credentials;
  key("failover", "etcd_ca", etcd.ca_file, ServerCa{path}, "CA certificate of [etcd's servers](../operate/high-availability.md#secure-etcd), in PEM format. Each server certificate must contain its host from `etcd`. Required unless etcd is on loopback. An empty value turns TLS off.", kPerProcess);
  key("failover", "etcd_certificate", etcd.cert_file, path, "Client certificate for etcd. Requires `etcd_ca`. If etcd has authentication enabled, it must have no common name.", kPerProcess);
  key("failover", "etcd_key", etcd.key_file, path, "Required with `etcd_certificate`. Its private key.", kPerProcess);
  key("failover", "etcd_user", etcd.user, TextUnlessEmpty(), "The etcd user, who needs read and write permission on `key`.", kPerProcess);
  key("failover", "etcd_password_file", etcd.password_file, path, "Required with `etcd_user`. File whose first line is the password.", kPerProcess);
  key("failover", "sync_config", failover.sync_config, FlagUnlessYes(), "Whether this process [exchanges settings](../operate/high-availability.md#change-configuration-or-certificates), CAs, revocation lists and the access policy with the other process.", kPerProcess);

  key("console", "enabled", console.enabled, Choice{"no, yes"}, "Whether to serve the [console](../develop/console.md) and its [API](console-api.md) (`/api/v1`) on `[rpc] console_port`.");
  key("console", "anonymous", console.anonymous_role, RoleUnlessNone(), "For test chains. Role of anyone who reaches the console over loopback without logging in, also through a proxy or tunnel.");
  key("console", "certificate", console.cert_file, path, "HTTPS certificate, in PEM format. If unset, the console rejects requests from other machines.");
  key("console", "key", console.key_file, path, "Private key for `certificate`.");
  key("console", "session_minutes", console.session_minutes, Number{1, 525'600, "minutes"}, "Lifetime of a login session.");
  key("console", "signers", console.signers, kOrigins, "Signing services that the console may call from the browser.");
  key("console", "sign_in", console.sign_in_file, path, "File that configures [login through OIDC and LDAP](../operate/single-sign-on.md). If unset, only local users can log in.");
  key("console", "compilers", console.compiler_directory, path, "Directory with additional Solidity compilers for source verification.");
  key("console", "organisation", console.organisation_directory, path, "Chain or organisation directory whose CA and governor keys console administrators may use. If unset, they can use none.");
  key("console", "index", console.index, Choice{kIndexDepths}, "What to index by address, even if the console is disabled. `calls` also re-executes each block to index internal calls.");

  key("storage", "engine", config.storage, Choice{"rocksdb, memory, tikv"}, "Storage engine for the ledger. **`memory` loses all data when the process stops.** Once a ledger exists, change the engine only with `hanse storage move`.", kPerProcess);
  key("storage", "history_blocks", config.history_blocks, Number{.min = 0, .max = kNoMax, .unit = "blocks", .max_name = "all"}, "Number of past blocks whose state clients can query. 0 keeps only the latest state.");
  key("storage", "history_time", config.history_s, Duration(), "Keeps past state for at least this long, even if that exceeds `history_blocks`.");
  key("storage", "join", config.joining, Choice{"replay, snapshot"}, "How a node with an empty ledger catches up. `replay` executes every block; `snapshot` downloads a recent state from other members.");

  key("archive", "keep_blocks", config.archive.keep_blocks, Number{1, 1'000'000'000'000, "blocks"}, "Number of recent blocks that each group and channel keeps. The running node [moves older blocks](../operate/retention.md) to `directory`. If unset, it keeps all blocks.");
  key("archive", "keep_time", config.archive.keep_s, Duration(), "Keeps a group's blocks for at least this long, even if that exceeds `keep_blocks`. Fabric's blocks have no time, so it does not apply to channels.");
  key("archive", "directory", config.archive.directory, path, "Required with `keep_blocks`. An existing directory for the archive files. A primary and its standby must see the same files.");
  key("archive", "exporters", config.archive.exporters, kRareAddresses, "The `monitoring` addresses of exporters. A block stays until they have exported it.");
  key("archive", "backfill", config.archive.backfill, FlagUnlessNo(), "Whether the running node fetches the old blocks that it lacks, from `directory` or from other members. Without this key, it does so only for a group with [imported history](../operate/migrate-from-ethereum.md#add-members-later).");

  key("tikv", "endpoints", config.tikv.endpoints, kAddresses, "Required with `engine = tikv`. The cluster's Placement Driver (PD) endpoints.");
  key("tikv", "keyspace", config.tikv.keyspace, TextUnlessEmpty(), "The [keyspace](../operate/tikv.md#share-a-cluster), such as `DEFAULT`. Required if the cluster uses API V2, and not allowed otherwise.", kPerProcess);
  key("tikv", "timeout_ms", config.tikv.timeout_ms, NumberUnlessDefault{{100, 600'000, "ms"}, TikvSettings().timeout_ms}, "How long a read or flush may retry without progress before the node reports a failure. Keep it above TiKV's election time.");
  key("tikv", "ca", config.tikv.ca_file, ServerCa{path}, "The cluster's CA certificate, in PEM format. Required unless the cluster is on loopback. An empty value turns TLS off.");
  key("tikv", "certificate", config.tikv.cert_file, path, "Required with `ca`. Client certificate for the cluster.");
  key("tikv", "key", config.tikv.key_file, path, "Required with `ca`. Private key for `certificate`.");
  log_keys(config.log, path, key);

  key("limits", "memory_budget_mb", config.memory_budget_mb, Number{memory_budget_mb_min(1), 1u << 24, "MiB"}, "Memory budget of the process. If unset, it is an eighth of the machine's or cgroup's memory, between 384 MiB and 16 GiB. That default and the minimum increase with the number of groups.");
  key("limits", "pool_count_max", limits.pool.count_max, Number{1, 10'000'000, "transactions"}, "Maximum number of transactions in each group's pool. The memory budget may lower this limit.");
  key("limits", "pool_bytes_max", limits.pool.bytes_max, Number{kMiB, 64 * kGiB, "bytes"}, "Maximum size of each group's transaction pool. The memory budget may lower this limit.");
  key("limits", "view_timeout_ms", limits.view_timeout_ms, Number{50, static_cast<std::uint64_t>(limits.view_timeout_ms_max), "ms"}, "How long to wait for a leader that makes no progress before replacing it.");
}
// clang-format on

void check_etcd_credentials(const EtcdCredentials& etcd, Reader& reader) {
  if (etcd.cert_file.empty() != etcd.key_file.empty())
    reader.refuse("failover", etcd.key_file.empty() ? "etcd_key" : "etcd_certificate", "is missing");
  if (!etcd.cert_file.empty() && !net::uses_tls(etcd.ca_file))
    reader.refuse("failover", "etcd_certificate", "requires etcd_ca, which enables TLS");
  if (etcd.user.empty() != etcd.password_file.empty())
    reader.refuse("failover", etcd.user.empty() ? "etcd_user" : "etcd_password_file", "is missing");
}

void check_failover(const NodeConfig& config, Reader& reader) {
  const FailoverSettings& failover = config.failover;
  const EtcdCredentials& etcd = failover.etcd_credentials;
  check_etcd_credentials(etcd, reader);
  if (!failover.port) {
    if (!failover.peer.empty() || !failover.etcd.empty() || failover.begins_as_standby || net::uses_tls(etcd.ca_file) ||
        !etcd.user.empty() || !failover.sync_config)
      reader.refuse("failover", "port", "is missing");
    return;
  }
  if (!net::parse_host_port(failover.peer)) reader.refuse("failover", "peer", "must be the other process's host:port");
  if (failover.etcd.empty()) reader.refuse("failover", "etcd", "is missing");
  if (failover.key.empty()) reader.refuse("failover", "key", "is missing");
  if (config.storage == StorageEngine::memory) reader.refuse("storage", "engine", "= memory does not support failover");
  reader.require_tls("site", config.site.link);
}

void check_storage(const NodeConfig& config, Reader& reader) {
  const TikvSettings& tikv = config.tikv;
  const bool is_on_tikv = config.storage == StorageEngine::tikv;
  if (is_on_tikv == tikv.endpoints.empty())
    reader.refuse("tikv", "endpoints", is_on_tikv ? "is missing" : "requires [storage] engine = tikv");
  if (net::uses_tls(tikv.ca_file)) reader.require_tls("tikv", tikv);
  else if (!(tikv.cert_file + tikv.key_file).empty()) reader.refuse("tikv", "ca", "is missing");
  if (!is_on_tikv && !tikv.keyspace.empty()) reader.refuse("tikv", "keyspace", "requires [storage] engine = tikv");
  if (config.history_s != 0 && config.history_blocks == 0)
    reader.refuse("storage", "history_time", "requires history_blocks above 0");
  if (config.joining == Joining::snapshot && config.failover.port)
    reader.refuse("storage", "join", "= snapshot is not supported with failover");
}

void check_archive_keys(const NodeConfig& config, Reader& reader) {
  const ArchiveConfig& archive = config.archive;
  if (archive.keep_blocks && archive.directory.empty()) reader.refuse("archive", "keep_blocks", "requires directory");
  if (archive.keep_s != 0 && !archive.keep_blocks) reader.refuse("archive", "keep_time", "requires keep_blocks");
  if (archive.keep_blocks && archive.backfill)
    reader.refuse("archive", "backfill", "would fetch the blocks that keep_blocks removes; set only one of them");
  if (archive.is_enabled() && config.storage != StorageEngine::rocksdb)
    reader.refuse("archive", archive.backfill ? "backfill" : "keep_blocks",
                  "requires [storage] engine = rocksdb; on TiKV, stop the node and use `hanse archive`");
}

Result<NodeConfig> read_config(ConfigFile& file, const std::string& folder) {
  // Stored files have these keys, which have no effect.
  std::ignore = file.find("limits", "strict_nonces");
  std::ignore = file.find("console", "local_role");
  NodeConfig config{.folder = folder};
  if (const auto role = file.find("service", "role")) {
    if (*role != "rpc" && *role != "gateway" && *role != "executor")
      return std::unexpected(
          file.error_at("service", "role", fmt::format("= {}: must be rpc, gateway or executor", *role)));
    return fail(Code::bad_config, "{} belongs to a service, not a node; start it with `hanse {} run`", folder, *role);
  }
  Reader reader{file};
  for (const std::string& id : file.keys("groups")) {
    GroupFolder& group = config.groups.emplace_back(group_in(id, absolute(folder, *file.find("groups", id))));
    group.status = TRY(read_status(group));
  }
  const std::size_t count = kept_group_count(config);
  for_each_key(config, reader);
  read_backup_keys(folder, reader);
  reader.refuse_unknown_keys();
  if (config.groups.empty())
    reader.refuse("groups", "", "no group is listed; add a line `<id> = <directory>` for each group");
  reader.require_tls("p2p", config.gateway);
  if (config.site.has_services()) reader.require_tls("site", config.site.link);
  reader.check_web3_tls(config.rpc);
  check_failover(config, reader);
  check_storage(config, reader);
  check_archive_keys(config, reader);
  if (config.storage == StorageEngine::tikv)
    for (GroupFolder& group : config.groups) group.data_folder = folder_of(group) + "/journal";
  if (config.console.enabled && !config.rpc.console_port)
    reader.refuse("console", "enabled", "requires [rpc] console_port");
  if (config.console.cert_file.empty() != config.console.key_file.empty())
    reader.refuse("console", config.console.key_file.empty() ? "key" : "certificate", "is missing");
  if (const std::size_t min = memory_budget_mb_min(count), mb = config.memory_budget_mb.value_or(min); mb < min)
    reader.refuse("limits", "memory_budget_mb",
                  fmt::format("= {} is too small: {} group(s) need at least {}", mb, count, min));
  if (reader.error) return std::unexpected(*reader.error);
  return config;
}

}  // namespace

GroupFolder group_in(const std::string& id, const std::string& folder) {
  return {
      .id = id, .genesis_file = folder + "/genesis", .key_file = folder + "/node.key", .data_folder = folder + "/data"};
}

Result<NodeConfig> parse_node_config(std::string_view text, const std::string& folder) {
  auto file = TRY(ConfigFile::parse(text, folder + "/config.ini"));
  return read_config(file, folder);
}

Result<NodeConfig> load_node_config(const std::string& folder) {
  const fs::path path = fs::path(folder) / "config.ini";
  if (!path_exists(path))
    return fail(Code::io, "{} does not exist; is {} a node directory created by `hanse chain new`?", path.string(),
                folder);
  auto file = TRY(ConfigFile::load(path.string()));
  return read_config(file, fs::absolute(folder).lexically_normal().string());
}

std::string to_text(NodeConfig config) {
  const Path path{config.folder};
  std::string text = "[groups]\n";
  for (const GroupFolder& group : config.groups)
    text += fmt::format("{} = {}\n", group.id, *path.write(folder_of(group)));
  keys::Writer writer{std::move(text)};
  // Sections that are not in use are omitted.
  if (!config.site.has_services() && !config.failover.port) writer.left_out.insert("site");
  if (config.executors == site::ExecutorSettings()) writer.left_out.insert("executors");
  if (!config.failover.port) writer.left_out.insert("failover");
  if (config.storage != StorageEngine::tikv) writer.left_out.insert("tikv");
  if (config.archive == ArchiveConfig()) writer.left_out.insert("archive");
  if (config.console == ConsoleConfig()) writer.left_out.insert("console");
  for_each_key(config, writer);
  return writer.text;
}

Result<BackupSettings> parse_backup_settings(std::string_view text, const std::string& folder) {
  auto file = TRY(ConfigFile::parse(text, folder + "/config.ini"));
  Reader reader{file};
  BackupSettings backup = read_backup_keys(folder, reader);
  if (reader.error) return std::unexpected(*reader.error);
  return backup;
}

std::string backup_section(BackupSettings settings) {
  if (settings.directory.empty()) return "";
  const std::string no_folder;
  keys::Writer writer;
  backup_keys(settings, Path{no_folder}, writer);
  return "\n" + writer.text;
}

const std::vector<ConfigKey>& config_keys() {
  static const std::vector<ConfigKey> kKeys = [] {
    std::vector<ConfigKey> keys;
    NodeConfig config;
    for_each_key(config, [&](const char* section, const char* key, auto&, const auto&, std::string_view,
                             unsigned traits = 0) { keys.push_back({section, key, traits}); });
    return keys;
  }();
  return kKeys;
}

bool has_trait(std::string_view name, KeyTrait trait) {
  return std::ranges::any_of(config_keys(), [&](const ConfigKey& key) { return key.has(trait) && key.name() == name; });
}

SharedKeys shared_config_keys(NodeConfig config) {
  SharedKeys values;
  for_each_key(config, [&]<class Form>(std::string_view section, std::string_view key, auto& member, const Form& form,
                                       std::string_view, unsigned traits = 0) {
    if (!std::derived_from<Form, Path> && (traits & kPerProcess) == 0)
      values[fmt::format("[{}] {}", section, key)] = form.write(member);
  });
  return values;
}

ConfigValues config_values(NodeConfig config) {
  Collector collector;
  for_each_key(config, collector);
  for (const GroupFolder& group : config.groups)
    collector.values["[groups] " + group.id] = Path{config.folder}.write(folder_of(group)).value_or("");
  return std::move(collector.values);
}

rpc::RpcConfig served_rpc(const NodeConfig& config) {
  rpc::RpcConfig rpc = config.rpc;
  if (rpc.ca_file.empty()) rpc.ca_file = config.gateway.ca_file;
  if (rpc.cert_file.empty()) rpc.cert_file = config.gateway.cert_file;
  if (rpc.key_file.empty()) rpc.key_file = config.gateway.key_file;
  rpc.node_ca_file = config.gateway.ca_file;
  return rpc;
}

std::string config_page() {
  NodeConfig config;
  std::string text =
      "# Configuration reference\n\nThis page lists the keys of a node's `config.ini`, a [service's "
      "`config.ini`](#service-configuration) and [`encryption.ini`](#encryptionini). See [Run a "
      "node](../operate/run-a-node.md) for how to apply changes, and the [Fabric reference](../fabric/reference.md) "
      "for "
      "`fabric.ini`.\n\nOmitted keys take their defaults, and unknown keys are rejected. "
      "[Lists](node-directory.md#lists) may have "
      "quotes and comments. Relative paths are resolved "
      "from the directory that contains the file.\n\nA change needs a restart, unless the notes say that the key "
      "*reloads* on "
      "SIGHUP. A primary and its standby share every key except paths and those that are *per process*. Each RPC "
      "service "
      "has its own value of a key that is *per service*.\n\n## `[groups]`\n\nAdd a line `<id> = <directory>` for each "
      "of the "
      "node's [groups](../operate/groups.md). The directory contains the group's `genesis`, `node.key`, `status` and "
      "database (`data`).\n";
  Describer describer{std::move(text)};
  for_each_key(config, describer);
  BackupSettings backup;
  backup_keys(backup, Path{config.folder}, describer);
  return describer.text + service_config_page() + kEncryptionPage;
}

}  // namespace hanse::node
