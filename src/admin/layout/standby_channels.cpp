// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/layout/standby_channels.hpp"

#include <filesystem>

#include "base/config_file.hpp"
#include "node/config/config_edit.hpp"
#include "node/stores/channel_stores.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

bool is_fabric_path_key(std::string_view section, std::string_view key) {
  if (section != node::kPeerRole && section != node::kOrdererRole) return false;
  return key == "msp" || key == "tls_cert" || key == "tls_key" || key == "tls_ca" || key == "client_ca" ||
         key == "admin_ca";
}

// Also lists the standby's files, so that a replaced certificate or a removed CA does not remain there.
void add_copies(const fs::path& from, const fs::path& to, std::map<std::string, std::string>& copies) {
  std::error_code error;
  if (!fs::is_directory(from, error)) copies[from] = to;
  for (const fs::path& root : {from, to})
    for (fs::recursive_directory_iterator at(root, error), end; !error && at != end; at.increment(error)) {
      const fs::path inside = at->path().lexically_relative(root);
      if (std::error_code ignored; at->is_regular_file(ignored)) copies[from / inside] = to / inside;
    }
}

}  // namespace

Result<StandbyChannelFiles> standby_channel_files(const std::string& node_folder, const std::string& standby_folder) {
  const node::ChannelFiles home{node_folder};
  StandbyChannelFiles files;
  if (!home.has_settings()) return files;
  const std::string saved = TRY(read_small_file(home.settings_file()));
  ConfigFile settings = TRY(ConfigFile::parse(saved, home.settings_file()));
  std::vector<node::ConfigEdit> edits;
  for (const std::string& section : settings.sections())
    for (const std::string& key : settings.keys(section)) {
      const std::string value = settings.text_or(section, key, "");
      const bool is_builder = section.starts_with("builder.") && key == "path";
      if ((!is_builder && !is_fabric_path_key(section, key)) || value.empty()) continue;
      const fs::path path = (fs::path(node_folder) / value).lexically_normal();
      const fs::path inside = path.lexically_relative(node_folder);
      const bool is_copied = !is_builder && !inside.empty() && *inside.begin() != ".." && inside != ".";
      edits.push_back({section, key, (is_copied ? inside : path).string()});
      if (is_copied) add_copies(path, standby_folder / inside, files.copies);
    }
  if (auto own = ConfigFile::load(node::ChannelFiles{standby_folder}.settings_file()))
    if (auto host = own->find("fabric", "listen_host"); host && host != settings.find("fabric", "listen_host"))
      edits.push_back({"fabric", "listen_host", std::move(host)});
  files.settings = TRY(node::edit_config(saved, home.settings_file(), edits));
  return files;
}

}  // namespace hanse::admin
