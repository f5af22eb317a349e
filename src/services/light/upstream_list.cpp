// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/light/upstream_list.hpp"

#include <algorithm>
#include <filesystem>

#include "net/client/credential_settings.hpp"

namespace hanse::light {

Result<std::vector<net::ServerUrl>> upstreams_from_options(std::span<const std::string> urls,
                                                           const net::ClientCredentials& options,
                                                           const net::ClientCredentials& defaults) {
  const auto is_https = [](const std::string& url) {
    const auto split = net::split_url(url);
    return split && split->url.is_https;
  };
  const bool has_https = std::ranges::any_of(urls, is_https);
  std::vector<net::ServerUrl> upstreams;
  for (const std::string& url : urls) {
    net::ServerUrl upstream(url, options);
    if (has_https && !is_https(url)) upstream.credentials = {.token_file = options.token_file};
    upstreams.push_back(net::with_defaults(std::move(upstream), defaults));
    if (urls.size() > 1 && upstreams.back().credentials.has_token())
      return fail(Code::bad_request,
                  "a token from --rpc-token-file or the environment would be sent to every --from node; give each "
                  "node its own token_file in an --upstreams file");
  }
  return upstreams;
}

Result<std::vector<net::ServerUrl>> load_upstreams(const std::string& path) {
  ConfigFile file = TRY(ConfigFile::load(path));
  const std::string directory = std::filesystem::path(path).parent_path();
  std::vector<net::ServerUrl> upstreams;
  for (const std::string& section : file.sections()) {
    if (!section.starts_with("upstream ") || std::ranges::count(file.sections(), section) > 1)
      return std::unexpected(file.error_at(section, "url", "each section must be [upstream NAME], with a unique name"));
    net::ServerUrl upstream(file.text_or(section, "url", ""), net::read_credentials(file, section, directory));
    if (upstream.text.empty()) return std::unexpected(file.error_at(section, "url", "is required"));
    if (const auto checked = net::check_server_url(upstream); !checked)
      return std::unexpected(file.error_at(section, "url", checked.error().text));
    upstreams.push_back(std::move(upstream));
  }
  TRY(file.check_all_read());
  return upstreams;
}

}  // namespace hanse::light
