// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/service/waiting_packages.hpp"

#include "os/files.hpp"

namespace hanse::fabric {

namespace fs = std::filesystem;

std::vector<fs::path> packages_in(const std::string& folder) {
  std::vector<fs::path> files;
  std::error_code failed;
  for (fs::directory_iterator at(folder, failed), end; !failed && at != end; at.increment(failed))
    if (at->path().string().ends_with(".tar.gz")) files.push_back(at->path());
  return files;
}

void WaitingPackages::install_next() {
  if (waiting_.empty()) return;
  const fs::path path = waiting_.back();
  waiting_.pop_back();
  // An unreadable file fails to install as an empty package.
  std::string bytes = read_whole_file(path).value_or("");
  peer_.context().chaincodes.install(std::move(bytes), [this, path](const Result<Package>& package) {
    std::error_code ignored;
    if (package || package.error().code == Code::in_use) fs::remove(path, ignored);
    else failures_.push_back(fmt::format("cannot install {}: {}", path.string(), package.error().text));
    for (const auto& [id, channel] : peer_.channels()) channel->on_packages_changed();
    install_next();
  });
}

}  // namespace hanse::fabric
