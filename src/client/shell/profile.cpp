// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/shell/profile.hpp"

#include <filesystem>

#include "base/text_encoding.hpp"

namespace hanse::shell {

Result<void> save_profile(const std::string& name, const Profile& profile) {
  const auto absolute = [](const std::string& path) {
    std::error_code ignored;
    return path.empty() ? path : std::filesystem::absolute(path, ignored).lexically_normal().string();
  };
  const std::string url = client::url_of(profile.endpoint);
  const net::SplitUrl parts = TRY(net::split_url(url));
  if (parts.has_secret()) return fail(Code::bad_request, "the URL contains a secret; use --rpc-token-file instead");
  TRY(net::check_server_url({url, profile.endpoint.credentials}));
  if (!profile.from.empty()) TRY(client::find_account(profile.accounts, profile.from, Suite::standard));
  std::error_code absent;
  const bool is_key_file = std::filesystem::is_regular_file(profile.from, absent);
  std::vector<std::pair<std::string_view, std::string>> values{
      {"url", url},
      {"group", profile.endpoint.group},
      {"from", is_key_file ? absolute(profile.from) : profile.from},
      {"accounts", absolute(profile.accounts)}};
  for (const net::CredentialSetting& setting : net::kCredentialSettings) {
    const std::string& value = profile.endpoint.credentials.*setting.member;
    if (!setting.key.empty()) values.emplace_back(setting.key, setting.is_path() ? absolute(value) : value);
  }
  std::string text = "[profile]\n";
  for (const auto& [key, value] : values) {
    if (value != printable(value)) return fail(Code::bad_request, "the value of {} contains a control character", key);
    if (!value.empty()) text += fmt::format("{} = {}\n", key, value);
  }
  return profile_files().write(name, text);
}

Result<Profile> load_profile(const std::string& name) {
  const std::string path = TRY(profile_files().find(name));
  ConfigFile file = TRY(ConfigFile::load(path));
  Profile profile{{file.text_or("profile", "url", ""), file.text_or("profile", "group", ""),
                   net::read_credentials(file, "profile", profile_files().directory)},
                  file.text_or("profile", "from", ""),
                  file.text_or("profile", "accounts", client::default_account_folder())};
  TRY(file.check_all_read());
  if (profile.endpoint.url.empty()) return std::unexpected(file.error_at("profile", "url", "is required"));
  return profile;
}

}  // namespace hanse::shell
