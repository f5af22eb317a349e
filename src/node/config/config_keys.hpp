// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The keys of a config.ini are defined by a function that calls key(section, name, member, form, meaning, traits)
// for each one.
// That table drives parsing, writing and docs/reference/config.md. This file has the value forms, the visitors,
// and the keys that nodes and services share.
#pragma once

#include <algorithm>
#include <concepts>
#include <filesystem>
#include <limits>
#include <ranges>
#include <set>

#include "access/auth/address_range.hpp"
#include "access/site/config.hpp"
#include "base/config_list.hpp"
#include "base/hex.hpp"
#include "net/address.hpp"
#include "net/tls/tls_protocol.hpp"
#include "node/config/key_traits.hpp"
#include "protocol/types.hpp"

namespace hanse::node::keys {

namespace fs = std::filesystem;

inline std::string absolute(const std::string& folder, const std::string& path) {
  return (fs::path(folder) / path).lexically_normal().string();
}

inline std::vector<std::string> items_of(std::string_view text) {
  std::vector<std::string> items;
  for (const auto part : std::views::split(text, ',')) {
    std::string item(part.begin(), part.end());
    std::erase_if(item, [](char c) { return c == ' ' || c == '\t'; });
    if (!item.empty()) items.push_back(std::move(item));
  }
  return items;
}

// Each form has three functions. read() parses the text into a member, and returns the invalid part, if any. write()
// returns the value's text, or nothing to omit the line. values() describes the allowed values.
using Wrong = std::optional<std::string>;

struct Text {
  Wrong read(const std::string& text, std::string& out) const {
    out = text;
    return std::nullopt;
  }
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
  std::string values() const { return "a path"; }
};

struct List {
  std::string_view items;  // for a person
  bool (*is_one)(const std::string& item);
  bool is_written_empty = true;

  Wrong read(const std::string& text, std::vector<std::string>& out) const {
    out = items_of(text);
    const auto wrong = std::ranges::find_if_not(out, is_one);
    return wrong == out.end() ? std::nullopt : Wrong(*wrong);
  }
  std::optional<std::string> write(const std::vector<std::string>& all) const {
    if (all.empty() && !is_written_empty) return std::nullopt;
    return fmt::format("{}", fmt::join(all, ", "));
  }
  // For a key whose absence means something else than an empty list.
  Wrong read(const std::string& text, std::optional<std::vector<std::string>>& out) const {
    return read(text, out.emplace());
  }
  std::optional<std::string> write(const std::optional<std::vector<std::string>>& all) const {
    return all ? write(*all) : std::nullopt;
  }
  std::string values() const { return fmt::format("{}, separated by commas", items); }
};
inline constexpr List kAddresses{"host:port",
                                 [](const std::string& item) { return net::parse_host_port(item).has_value(); }};
inline constexpr List kRareAddresses{kAddresses.items, kAddresses.is_one, false};
inline constexpr List kNodeIds{"node IDs of 128 hex digits",
                               [](const std::string& item) { return fixed_from_hex<NodeId::kSize>(item).has_value(); }};

inline constexpr List kProtocols{"`tls`, `tlcp`, `tls-sm`, or TLCP cipher suites",
                                 [](const std::string& item) { return net::protocol_named(item).has_value(); }, false};
inline constexpr List kBrowserOrigins{"`*`, or origins such as `https://app.example.com` without a path",
                                      net::is_origin_pattern};
inline constexpr List kHostNames{"`*`, or host names without a port", net::is_host_pattern};
inline constexpr List kAddressRanges{"IP addresses or CIDR ranges",
                                     [](const std::string& item) { return auth::canonical_range(item).has_value(); }};
inline constexpr List kGroupIds{"group IDs", [](const std::string&) { return true; }, false};

// An enum value, given by name. The names must be listed in the enum's order.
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
  // For a key that is left out unless it is set.
  template <class Enum>
  Wrong read(const std::string& text, std::optional<Enum>& out) const {
    return read(text, out.emplace());
  }
  template <class Enum>
  std::optional<std::string> write(std::optional<Enum> value) const {
    return value ? write(*value) : std::nullopt;
  }
  std::string values() const { return std::string(names); }
};

inline constexpr std::uint64_t kNoMax = std::numeric_limits<std::int64_t>::max();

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
inline constexpr Number kPort{0, 65535};

struct Reader {
  void operator()(std::string_view section, std::string_view key, auto& member, const auto& form, std::string_view,
                  unsigned = 0) {
    auto text = file.find(section, key);
    if (!text) return;
    if constexpr (requires { form.items; }) {
      // No item of config.ini can contain a comma, so the form may split the text again.
      const auto items = read_list(file, section, key);
      if (!items && !error) error = items.error();
      if (!items) return;
      text = fmt::format("{}", fmt::join(*items, ","));
    }
    if (const Wrong wrong = form.read(*text, member))
      refuse(section, key, fmt::format("= {}: must be {}", *wrong, form.values()));
  }
  void refuse(std::string_view section, std::string_view key, std::string_view why) {
    if (!error) error = file.error_at(section, key, why);
  }
  void refuse_unknown_keys() {
    if (const auto all_read = file.check_all_read(); !all_read && !error) error = all_read.error();
  }
  void require_tls(std::string_view section, const auto& files) {
    for (const auto& [path, key] :
         {std::pair{&files.ca_file, "ca"}, {&files.cert_file, "certificate"}, {&files.key_file, "key"}})
      if (path->empty()) refuse(section, key, "is missing");
  }
  void check_web3_tls(const rpc::RpcConfig& rpc) {
    if (rpc.web3_cert_file.empty() && !(rpc.web3_key_file + rpc.web3_ca_file).empty())
      refuse("rpc", "web3_certificate", "is missing");
    if (!rpc.web3_cert_file.empty() && rpc.web3_key_file.empty()) refuse("rpc", "web3_key", "is missing");
  }

  ConfigFile& file;
  std::optional<Error> error = {};  // the first one
};

struct Writer {
  void operator()(std::string_view section, std::string_view key, auto& member, const auto& form, std::string_view,
                  unsigned = 0) {
    if (left_out.contains(section)) return;
    if (section != std::exchange(last, section)) text += fmt::format("{}[{}]\n", text.empty() ? "" : "\n", section);
    if (const auto value = form.write(member)) text += fmt::format("{} = {}\n", key, *value);
  }

  std::string text;
  std::set<std::string_view> left_out;  // sections
  std::string_view last;
};

struct Collector {
  void operator()(std::string_view section, std::string_view key, auto& member, const auto& form, std::string_view,
                  unsigned = 0) {
    if (auto value = form.write(member)) values[fmt::format("[{}] {}", section, key)] = std::move(*value);
  }

  std::map<std::string, std::string> values;
};

struct Describer {
  void operator()(std::string_view section, std::string_view key, auto& member, const auto& form,
                  std::string_view meaning, unsigned traits = 0) {
    if (section != std::exchange(last, section))
      text += fmt::format(
          "\n## `[{}]`{}\n\n| Key | Default | Values | Unit | Description | Notes |\n"
          "|---|---|---|---|---|---|\n",
          section, whose);
    std::string value = form.write(member).value_or("");
    std::string_view unit;
    if constexpr (requires { form.shown(member); }) value = form.shown(member);
    if constexpr (requires { form.unit; }) unit = form.unit;
    std::vector<std::string_view> notes;
    if ((traits & (kReloads | kReloadsIfSet)) != 0) notes.emplace_back("reloads");
    if ((traits & kPerProcess) != 0) notes.emplace_back("per process");
    if ((traits & kPerService) != 0) notes.emplace_back("per service");
    text += fmt::format("| `{}` | {} | {} | {} | {} | {} |\n", key, value.empty() ? "none" : value, form.values(), unit,
                        meaning, fmt::join(notes, ", "));
  }

  std::string text;
  std::string_view whose, last;
};

// clang-format off: tables
void rpc_keys(rpc::RpcConfig& rpc, const Path& path, auto&& key) {
  key("rpc", "listen_host", rpc.listen_host, Text(), "Listen address for the native, Web3 and console ports.", kPerProcess | kPerService);
  key("rpc", "native_port", rpc.native_port, kPort, "Port for [FISCO BCOS clients](../develop/fisco-bcos.md). Disabled if unset; 0 picks a free port.", kPerProcess | kPerService);
  key("rpc", "wasm_port", rpc.wasm_port, kPort, "Port for [FISCO BCOS clients of Liquid contracts](../develop/liquid.md). It shares the native port's other settings. Disabled if unset; 0 picks a free port.", kPerProcess | kPerService);
  key("rpc", "web3_port", rpc.web3_port, kPort, "Port for [Ethereum clients](../develop/ethereum.md). Disabled if unset; 0 picks a free port.", kPerProcess | kPerService);
  key("rpc", "web3_groups", rpc.web3_groups, kGroupIds, "Groups that the Web3 port serves at `/groups/ID`. They must use the standard crypto suite. All other paths serve the first group with that suite.", kPerService);
  key("rpc", "console_port", rpc.console_port, kPort, "Port for [metrics, health checks](../operate/monitoring.md) and a node's console. Disabled if unset; 0 picks a free port.", kPerProcess);
  key("rpc", "monitoring_clients", rpc.monitoring_clients, kAddressRanges, "Other machines that may read [metrics and problems](../operate/monitoring.md#restrict-access).", kPerService);
  key("rpc", "ca", rpc.ca_file, path, "CA certificate used to verify FISCO BCOS clients. Defaults to `[p2p] ca`.", kAtTakeover);
  key("rpc", "certificate", rpc.cert_file, path, "Server certificate for the native port. Defaults to `[p2p] certificate`.");
  key("rpc", "key", rpc.key_file, path, "Private key for `certificate`. Defaults to `[p2p] key`.");
  key("rpc", "protocols", rpc.protocols, kProtocols, "[TLS protocols](../operate/sm-crypto.md) accepted on the native port. Defaults to all that the certificates support.", kPerService);
  key("rpc", "plain", rpc.plain, Choice{"all, loopback, none"}, "Which FISCO BCOS clients may connect without TLS, and therefore without a certificate. `loopback` allows only clients on this machine.", kAtTakeover | kPerService | kAdmits);
  key("rpc", "web3_certificate", rpc.web3_cert_file, path, "Server certificate for [TLS on the Web3 port](../operate/access-control.md), in PEM format. If unset, the port has no TLS.", kReloadsIfSet);
  key("rpc", "web3_key", rpc.web3_key_file, path, "Required with `web3_certificate`. Its private key.", kReloadsIfSet);
  key("rpc", "web3_ca", rpc.web3_ca_file, path, "If set, TLS clients of the Web3 port must present a certificate from one of these CAs.", kReloadsIfSet);
  key("rpc", "web3_plain", rpc.web3_plain, Choice{"all, loopback, none"}, "Which clients may use the Web3 port without TLS. Defaults to `loopback` if the port has a certificate, and otherwise to `all`. An RPC service without its own certificate applies the stricter of its value and the node's.", kReloadsIfSet | kPerService | kAdmits);
  key("rpc", "access_policy", rpc.access_policy_file, path, "The [access policy](access-policy.md) of the native and Web3 ports. Without one, clients need no credential.", kReloadsIfSet);
  key("rpc", "remote_clients", rpc.secures_remote_clients, Choice{"open, secured"}, "Unless this is `open`, a `listen_host` other than loopback requires an access policy and TLS on the Web3 port.", kPerService | kAdmits);
  key("rpc", "allowed_origins", rpc.allowed.origins, kBrowserOrigins, "Browser origins that may call the native and Web3 ports (CORS and WebSocket).", kAtTakeover | kPerService);
  key("rpc", "allowed_hosts", rpc.allowed.hosts, kHostNames, "Host names accepted in non-TLS requests to the native and Web3 ports and for metrics, in addition to IP addresses, `localhost` and `listen_host`.", kAtTakeover | kPerService);
  key("rpc", "body_bytes_max", rpc.body_bytes_max, Number{1024, 256u << 20, "bytes"}, "Maximum size of a request.", kPerService);
  key("rpc", "javascript_tracers", rpc.javascript_tracers, Choice{"no, yes"}, "Whether the `debug_trace*` methods run JavaScript tracers supplied by clients. At most two run at a time, each in its own process.");
}

void link_keys(site::LinkSettings& link, const Path& path, auto&& key) {
  key("site", "ca", link.ca_file, path, "Required with services or a standby. Certificate of the site CA, which must differ from the chain's CAs.", kPerProcess);
  key("site", "certificate", link.cert_file, path, "Required with services or a standby. This process's certificate, issued by the site CA. The name in the certificate must start with the role, such as `node` or `rpc`.", kPerProcess);
  key("site", "key", link.key_file, path, "Required with services or a standby. Private key for `certificate`.", kPerProcess);
  key("site", "silence_ms", link.silence_ms, Number{400, 60'000, "ms"}, "Heartbeat timeout. When it expires, a node drops a gateway or executor, a service switches to another node if it has one, and a primary or standby treats the other as failed.", kPerProcess);
}

void log_keys(LogConfig& log, const Path& path, auto&& key) {
  key("log", "level", log.level, Choice{"trace, debug, info, warn, error"}, "Minimum severity to log.", kPerProcess);
  key("log", "file", log.file, path, "Log file. If unset, the log goes to standard error.", kPerProcess);
}
// clang-format on

}  // namespace hanse::node::keys
