// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/chaincode/builder_settings.hpp"

#include <algorithm>
#include <filesystem>

#include "base/config_list.hpp"
#include "base/text_encoding.hpp"
#include "fabric/lifecycle/package.hpp"
#include "fabric/transport/transport.hpp"

namespace hanse::fabric {
namespace {

constexpr std::string_view kBuilderSection = "builder.";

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
  BuilderSettings out;
  for (const std::string& section : file.sections()) {
    if (!section.starts_with(kBuilderSection)) continue;
    if (std::ranges::count(out.builders, section.substr(kBuilderSection.size()), &ExternalBuilder::name) > 0) continue;
    out.builders.push_back(TRY(read_builder(file, section, node_folder)));
  }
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
