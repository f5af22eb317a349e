// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/chaincode/builder_settings.hpp"

#include <algorithm>
#include <filesystem>

#include "base/config_list.hpp"
#include "base/config_section.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"
#include "fabric/lifecycle/package.hpp"
#include "fabric/transport/transport.hpp"

namespace hanse::fabric {
namespace {

constexpr std::string_view kBuilderSection = "builder.";

std::optional<bool> read_sandbox_flag(const ConfigSection& section) {
  return section.find("sandbox") ? std::optional(section.flag("sandbox", true)) : std::nullopt;
}

std::vector<std::string> read_granted_paths(const ConfigSection& section, std::string_view key,
                                            const std::string& node_folder) {
  std::vector<std::string> paths = section.list(key);
  std::error_code ignored;
  for (std::string& path : paths) path = (std::filesystem::absolute(node_folder, ignored) / path).lexically_normal();
  return paths;
}

SandboxSettings read_sandbox(const ConfigSection& section, const std::string& node_folder) {
  SandboxSettings out{.is_enabled = read_sandbox_flag(section), .private_paths = {node_folder}};
  out.readable = read_granted_paths(section, "sandbox_read", node_folder);
  out.writable = read_granted_paths(section, "sandbox_write", node_folder);
  out.variables = section.list("sandbox_environment");
  for (const std::string& name : out.variables)
    if (!is_made_of("a" + name, ".-_"))
      section.reject("sandbox_environment", "must be variable names separated by commas");
  if (section.find("sandbox_ports")) out.ports.clear();
  for (const std::string& text : section.list("sandbox_ports")) {
    out.ports.push_back(parse_int<std::uint16_t>(text).value_or(0));
    if (out.ports.back() == 0) section.reject("sandbox_ports", "must be port numbers separated by commas");
  }
  out.memory_mb = section.number("sandbox_memory_mb", out.memory_mb, 16, 1U << 24);
  out.thread_count_max = section.number("sandbox_processes", out.thread_count_max, 4, 1U << 20);
  return out;
}

Result<ExternalBuilder> read_builder(ConfigFile& file, const std::string& section, const std::string& node_folder) {
  const std::string path = file.text_or(section, "path", "");
  if (path.empty()) return std::unexpected(file.error_at(section, "path", "is required"));
  ExternalBuilder builder{section.substr(kBuilderSection.size()),
                          (std::filesystem::path(node_folder) / path).lexically_normal()};
  if (!is_made_of(builder.name, ".-_"))
    return std::unexpected(file.error_at(section, "path", "needs a builder name of letters, digits, '.', '-' and '_'"));
  builder.propagated_variables = TRY(read_list(file, section, "propagate_environment"));
  for (const std::string& name : builder.propagated_variables)
    if (!is_made_of("a" + name, ".-_"))
      return std::unexpected(
          file.error_at(section, "propagate_environment", "must be variable names separated by commas"));
  return builder;
}

}  // namespace

Result<BuilderSettings> read_builder_settings(ConfigFile& file, const std::string& node_folder) {
  Result<void> status;
  BuilderSettings out{.sandbox = read_sandbox({file, "chaincode", status}, node_folder)};
  for (const std::string& section : file.sections()) {
    if (!section.starts_with(kBuilderSection)) continue;
    if (std::ranges::count(out.builders, section.substr(kBuilderSection.size()), &ExternalBuilder::name) > 0) continue;
    out.builders.push_back(TRY(read_builder(file, section, node_folder)));
    out.builders.back().is_sandboxed = read_sandbox_flag({file, section, status});
  }
  TRY(status);
  out.timeout = std::chrono::seconds(TRY(file.number_or("chaincode", "builder_timeout_s", 300, 1, 86'400)));
  out.listen_host = file.text_or("chaincode", "builder_listen_host", out.listen_host);
  if (const auto text = file.find("chaincode", "builder_address")) {
    const auto address = net::parse_host_port(*text);
    if (!address) return std::unexpected(file.error_at("chaincode", "builder_address", address.error().text));
    out.advertised_host = address->host;
    out.port = address->port;
  }
  return out;
}

}  // namespace hanse::fabric
