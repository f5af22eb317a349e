// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/group/group_source.hpp"

#include <filesystem>

#include "apps/export/group/export_client.hpp"
#include "apps/export/group/sources.hpp"
#include "base/config_list.hpp"
#include "base/encoding/url_parts.hpp"
#include "net/client/credential_settings.hpp"
#include "protocol/ethereum/ethereum_header.hpp"

namespace hanse::exporter {

net::ServerUrl GroupSourceOptions::server() const { return net::with_environment({url, credentials}); }

Result<GroupSourceOptions> read_group_source_options(ConfigFile& file, const std::string& directory) {
  const auto invalid = [&](std::string_view key, std::string_view text) {
    return std::unexpected(file.error_at("source", key, text));
  };
  const auto path_of = [&](std::string_view key) {
    const std::string path = file.text_or("source", key, "");
    return path.empty() ? path : (std::filesystem::path(directory) / path).string();
  };
  GroupSourceOptions options;
  options.archive = path_of("archive");
  options.genesis = path_of("genesis");
  if (file.find("source", "archive")) {
    if (options.archive.empty()) return invalid("archive", "expected the archive's directory");
    std::vector<std::string_view> node_keys{"url", "group"};
    for (const net::CredentialSetting& setting : net::kCredentialSettings) node_keys.push_back(setting.key);
    for (const std::string_view key : node_keys)
      if (file.find("source", key)) return invalid(key, "cannot be combined with archive; use one source at a time");
    return options;
  }
  if (!options.genesis.empty()) return invalid("genesis", "applies only to an archive");
  options.group = file.text_or("source", "group", "");
  std::vector<std::string> urls{options.group.empty() ? options.url : "http://127.0.0.1:20200"};
  if (file.find("source", "url")) urls = TRY(read_list(file, "source", "url"));
  if (urls.empty()) return invalid("url", "expected the URL of a node");
  options.credentials = net::read_credentials(file, "source", directory);
  for (const std::string& url : urls)
    if (const auto checked = net::check_server_url({url, options.credentials}); !checked)
      return invalid("url", checked.error().text);
  options.url = urls.front();
  options.fallback_urls.assign(urls.begin() + 1, urls.end());
  return options;
}

std::string describe(const GroupSourceOptions& options) {
  if (!options.archive.empty()) return "archive " + options.archive;
  const std::string origin(UrlParts(net::redact_url(options.url)).origin);
  return options.group.empty() ? origin : fmt::format("{} at {}", options.group, origin);
}

Result<std::unique_ptr<Source>> open_group_source(const GroupSourceOptions& options) {
  if (!options.archive.empty()) return open_archive_source(options);
  return make_node_source(TRY(open_export_client(options)));
}

SourceBlock make_source_block(GroupBlock block, const Hash& header_hash) {
  const auto ethereum = ethereum_head_of(block.header);
  SourceBlock result{.number = block.header.number,
                     .hash = ethereum ? ethereum->hash : header_hash,
                     .parent_hash = ethereum ? ethereum->parent_hash : block.header.parent_hash,
                     .timestamp_ms = block.header.timestamp_ms};
  result.content = std::move(block);
  return result;
}

}  // namespace hanse::exporter
