// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/folder/node_config.hpp"

#include <algorithm>
#include <concepts>
#include <filesystem>
#include <limits>
#include <ranges>

#include "access/net/address.hpp"
#include "base/config_file.hpp"
#include "base/hex.hpp"
#include "node/folder/memory_budget.hpp"
#include "storage/ledger/state_history.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;

std::string absolute(const std::string& folder, const std::string& path) {
  return (fs::path(folder) / path).lexically_normal().string();
}

std::vector<std::string> items_of(std::string_view text) {
  std::vector<std::string> items;
  for (const auto part : std::views::split(text, ',')) {
    std::string item(part.begin(), part.end());
    std::erase_if(item, [](char c) { return c == ' ' || c == '\t'; });
    if (!item.empty()) items.push_back(std::move(item));
  }
  return items;
}

// What a value may be. read() takes it from the file into a member, and answers the part of the text that is wrong, if
// one is; write() gives its text (none: the line is left out); values() tells a person what may stand there.
using Wrong = std::optional<std::string>;

struct Text {
  Wrong read(const std::string& text, std::string& out) const { return out = text, std::nullopt; }
  std::optional<std::string> write(const std::string& value) const { return value; }
  std::string values() const { return "text"; }
};

struct Path {
  const std::string& folder;

  Wrong read(const std::string& text, std::string& out) const {
    out = text.empty() ? "" : absolute(folder, text);
    return std::nullopt;
  }
  std::optional<std::string> write(const std::string& path) const {
    if (path.empty()) return std::nullopt;
    const fs::path inside = fs::path(path).lexically_relative(folder);
    return inside.empty() || *inside.begin() == ".." ? path : inside.string();
  }
  std::string values() const { return "a path, relative to the node's folder"; }
};

struct List {
  std::string_view items;  // for a person
  bool (*is_one)(const std::string& item);

  Wrong read(const std::string& text, std::vector<std::string>& out) const {
    out = items_of(text);
    const auto wrong = std::ranges::find_if_not(out, is_one);
    return wrong == out.end() ? std::nullopt : Wrong(*wrong);
  }
  std::optional<std::string> write(const std::vector<std::string>& all) const {
    return fmt::format("{}", fmt::join(all, ", "));
  }
  std::string values() const { return fmt::format("{}, separated by commas", items); }
};
constexpr List kAddresses{"host:port", [](const std::string& item) { return net::parse_host_port(item).has_value(); }};
constexpr List kNodeIds{"node ids of 128 hex digits",
                        [](const std::string& item) { return fixed_from_hex<NodeId::kSize>(item).has_value(); }};

// One of the names of an enum's values, which stand in the order of the enum.
struct Choice {
  std::string_view names;

  template <class Enum>
  Wrong read(const std::string& text, Enum& out) const {
    const auto all = items_of(names);
    const auto found = std::ranges::find(all, text);
    if (found == all.end()) return text;
    out = static_cast<Enum>(found - all.begin());
    return std::nullopt;
  }
  template <class Enum>
  std::optional<std::string> write(Enum value) const {
    return items_of(names).at(static_cast<std::size_t>(value));
  }
  std::string values() const { return std::string(names); }
};

constexpr std::uint64_t kNoMax = std::numeric_limits<std::int64_t>::max();

struct Number {
  std::uint64_t min, max;
  std::string_view unit = {};
  std::string_view max_name = {};  // stands for the highest

  template <std::integral Int>
  Wrong read(const std::string& text, Int& out) const {
    const auto number = !max_name.empty() && text == max_name ? max : number_in(text, min, max);
    if (!number) return text;
    out = static_cast<Int>(*number);
    return std::nullopt;
  }
  template <std::integral Int>
  std::optional<std::string> write(Int value) const {
    return !max_name.empty() && static_cast<std::uint64_t>(value) == max ? std::string(max_name)
                                                                         : std::to_string(value);
  }
  template <class Int>
  Wrong read(const std::string& text, std::optional<Int>& out) const {
    return read(text, out.emplace());
  }
  template <class Int>
  std::optional<std::string> write(const std::optional<Int>& value) const {
    return value ? write(*value) : std::nullopt;
  }
  std::string values() const {
    const std::string text = shown(min) + (max == kNoMax ? " or more" : " to " + shown(max));
    return max_name.empty() ? text : fmt::format("{}, or {}", text, max_name);
  }
  std::string shown(std::uint64_t value) const {  // 33554432 (32 MiB)
    constexpr std::uint64_t kMiB = 1u << 20;
    return unit == "bytes" && value >= kMiB && value % kMiB == 0 ? fmt::format("{} ({} MiB)", value, value / kMiB)
                                                                 : std::to_string(value);
  }
};
constexpr Number kPort{0, 65535};

// Every key, in the order of the file: section, key, the member that it sets, what it may be, what it means to an
// operator. Reading, refusing, writing and docs/CONFIG.md follow from this list. The defaults are those of the members.
// clang-format off: a table
void for_each_key(auto& config, auto&& key) {
  auto& p2p = config.gateway;
  auto& rpc = config.rpc;
  auto& limits = config.limits;
  const Path path{config.folder};
  constexpr std::uint64_t kMiB = 1u << 20, kGiB = 1u << 30;

  key("node", "name", config.name, Text(), "the node's name, for people");
  key("node", "chain", config.chain_id, Text(), "the chain's id, which is the same on every node");

  key("p2p", "listen_host", p2p.listen_host, Text(), "the address on which the node listens for others; 0.0.0.0 stands for all addresses of the machine");
  key("p2p", "listen_port", p2p.listen_port, kPort, "the port for other nodes; 0 takes any free one");
  key("p2p", "peers", p2p.peers, kAddresses, "the other nodes; this node's own address may be among them");
  key("p2p", "ca", p2p.ca_file, path, "required: the certificate of the chain's authority, in PEM");
  key("p2p", "certificate", p2p.cert_file, path, "required: this node's certificate, in PEM");
  key("p2p", "key", p2p.key_file, path, "required: the key of that certificate, in PEM");
  key("p2p", "allow", p2p.allow, kNodeIds, "the only nodes that may connect; an empty list admits everybody whom the authority certified");
  key("p2p", "deny", p2p.deny, kNodeIds, "nodes that may not connect");
  key("p2p", "frame_bytes_max", p2p.frame_bytes_max, Number{kMiB, 256 * kMiB, "bytes"}, "the longest message between nodes");
  key("p2p", "queue_bytes_max", p2p.queue_bytes_max, Number{kMiB, 4 * kGiB, "bytes"}, "messages that wait for one peer; further ones are dropped and counted");
  key("p2p", "peer_bytes_per_second_max", p2p.peer_bytes_per_second_max, Number{0, kNoMax, "bytes"}, "what the node takes from one peer in a second; 0 sets no limit");

  key("rpc", "listen_host", rpc.listen_host, Text(), "the address on which the node listens for clients, on the three ports below");
  key("rpc", "native_port", rpc.native_port, kPort, "the port for FISCO BCOS's clients; 0 takes any free one, and without this key it is closed");
  key("rpc", "web3_port", rpc.web3_port, kPort, "the port for Ethereum's clients; 0 takes any free one, and without this key it is closed");
  key("rpc", "console_port", rpc.console_port, kPort, "the port for metrics and health; 0 takes any free one, and without this key it is closed");
  key("rpc", "ca", rpc.ca_file, path, "the authority that certifies FISCO BCOS's clients; without this key that of `[p2p]`");
  key("rpc", "certificate", rpc.cert_file, path, "the certificate that FISCO BCOS's clients are shown; without this key that of `[p2p]`");
  key("rpc", "key", rpc.key_file, path, "the key of that certificate; without this key that of `[p2p]`");
  key("rpc", "plain", rpc.plain, Choice{"all, loopback, none"}, "which of FISCO BCOS's clients may come without TLS; `loopback` are those on this machine");
  key("rpc", "body_bytes_max", rpc.body_bytes_max, Number{1024, 256 * kMiB, "bytes"}, "the longest request");
  key("rpc", "javascript_tracers", rpc.javascript_tracers, Choice{"no, yes"}, "whether `debug_trace…` runs tracers that clients wrote in JavaScript: at most two at once, each in a process of its own");

  key("storage", "engine", config.storage, Choice{"rocksdb, memory"}, "where the ledger is kept; `memory` forgets it when the process stops");
  key("storage", "history_blocks", config.history_blocks, Number{.min = 0, .max = kNoMax, .unit = "blocks", .max_name = "all"}, "how far back clients may ask for the state; 0 keeps only the latest");

  key("log", "level", config.log.level, Choice{"trace, debug, info, warn, error"}, "the least important lines that are written");
  key("log", "file", config.log.file, path, "the log; without this key it goes to standard error");

  key("limits", "memory_budget_mb", config.memory_budget_mb, Number{memory_budget_mb_min(1), 1u << 24, "MiB"}, "the memory of the process; default and least value rise with the number of groups");
  key("limits", "pool_count_max", limits.pool.count_max, Number{1, 10'000'000, "transactions"}, "how many may wait in each group; the memory budget may allow fewer");
  key("limits", "pool_bytes_max", limits.pool.bytes_max, Number{kMiB, 64 * kGiB, "bytes"}, "how much may wait in each group; the memory budget may allow less");
  key("limits", "view_timeout_ms", limits.view_timeout_ms, Number{50, static_cast<std::uint64_t>(limits.view_timeout_ms_max), "ms"}, "how long a group waits at most for a leader that makes no progress");
}
// clang-format on

GroupFolder group_in(const std::string& id, const std::string& folder) {
  return {
      .id = id, .genesis_file = folder + "/genesis", .key_file = folder + "/node.key", .data_folder = folder + "/data"};
}

Result<NodeConfig> read_config(ConfigFile& file, const std::string& folder) {
  NodeConfig config{.folder = folder};
  std::optional<Error> error;  // the first one
  const auto refuse = [&](std::string_view section, std::string_view key, std::string_view why) {
    if (!error) error = file.error_at(section, key, why);
  };
  for (const std::string& id : file.keys("groups"))
    config.groups.push_back(group_in(id, absolute(folder, *file.find("groups", id))));
  const std::size_t count = config.groups.size();
  config.memory_budget_mb = memory_budget_mb_default(count);
  const auto read = [&](std::string_view section, std::string_view key, auto& member, const auto& form,
                        std::string_view) {
    const auto text = file.find(section, key);
    if (!text) return;
    if (const Wrong wrong = form.read(*text, member))
      refuse(section, key, fmt::format("= {}: must be {}", *wrong, form.values()));
  };
  for_each_key(config, read);
  if (const auto all_read = file.check_all_read(); !all_read && !error) error = all_read.error();
  if (count == 0) refuse("groups", "", "no group is listed; write one line `<id> = <folder>` for each");
  const gateway::GatewayConfig& p2p = config.gateway;
  for (const auto& [path, key] :
       {std::pair{&p2p.ca_file, "ca"}, {&p2p.cert_file, "certificate"}, {&p2p.key_file, "key"}})
    if (path->empty()) refuse("p2p", key, "is missing");
  if (const std::size_t mb = *config.memory_budget_mb, min = memory_budget_mb_min(count); mb < min)
    refuse("limits", "memory_budget_mb",
           fmt::format("= {} is too little: {} group(s) need {} at least", mb, count, min));
  if (error) return std::unexpected(*error);
  return config;
}

}  // namespace

Result<NodeConfig> parse_node_config(std::string_view text, const std::string& folder) {
  auto file = ConfigFile::parse(text, folder + "/config.ini");
  if (!file) return pass(file);
  return read_config(*file, folder);
}

Result<NodeConfig> load_node_config(const std::string& folder) {
  const fs::path path = fs::path(folder) / "config.ini";
  std::error_code ignored;
  if (!fs::exists(path, ignored))
    return fail(Code::io, "{} does not exist; is {} a node's folder (made by `hanse chain new`)?", path.string(), folder);
  auto file = ConfigFile::load(path.string());
  if (!file) return pass(file);
  return read_config(*file, fs::absolute(folder).lexically_normal().string());
}

std::string to_text(NodeConfig config) {
  if (!config.memory_budget_mb) config.memory_budget_mb = memory_budget_mb_default(config.groups.size());
  const Path path{config.folder};
  std::string text = "[groups]\n";
  for (const GroupFolder& group : config.groups)
    text += fmt::format("{} = {}\n", group.id, *path.write(fs::path(group.genesis_file).parent_path().string()));
  std::string_view last;
  const auto write = [&](std::string_view section, std::string_view key, auto& member, const auto& form,
                         std::string_view) {
    if (section != std::exchange(last, section)) text += fmt::format("\n[{}]\n", section);
    if (const auto value = form.write(member)) text += fmt::format("{} = {}\n", key, *value);
  };
  for_each_key(config, write);
  return text;
}

gateway::GatewayConfig served_gateway(const NodeConfig& config) {
  gateway::GatewayConfig gateway = config.gateway;
  gateway.chain_id = config.chain_id;
  gateway.client_ca_file = served_rpc(config).ca_file;
  return gateway;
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
  config.memory_budget_mb = memory_budget_mb_default(1);
  std::string text =
      "# config.ini\n\nEvery key that a node's `config.ini` may have; `OPERATIONS.md` says how to use it. A key that "
      "is "
      "left out has its default.\n\n## `[groups]`\n\nOne line `<id> = <folder>` for each group of the node. The folder "
      "holds `genesis`, `node.key` and the group's `data`.\n";
  std::string_view last;
  const auto describe = [&](std::string_view section, std::string_view key, auto& member, const auto& form,
                            std::string_view meaning) {
    if (section != std::exchange(last, section))
      text += fmt::format("\n## `[{}]`\n\n| key | default | values | unit | what it means |\n|---|---|---|---|---|\n",
                          section);
    std::string value = form.write(member).value_or("");
    std::string_view unit;
    if constexpr (requires { form.shown(member); }) value = form.shown(member);
    if constexpr (requires { form.unit; }) unit = form.unit;
    text += fmt::format("| `{}` | {} | {} | {} | {} |\n", key, value.empty() ? "none" : value, form.values(), unit,
                        meaning);
  };
  for_each_key(config, describe);
  return text;
}

}  // namespace hanse::node
