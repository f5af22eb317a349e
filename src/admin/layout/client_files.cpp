// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/layout/client_files.hpp"

#include <algorithm>
#include <array>
#include <filesystem>

#include "crypto/x509/x509.hpp"
#include "keys/pem_file.hpp"
#include "node/config/paths.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

constexpr std::array<std::string_view, 3> kOwnNames{"sdk", "sm_sdk", "sm_ensdk"};  // in the order of the parts
constexpr std::array<std::string_view, 2> kBundleNames{"ca.crt", "sm_ca.crt"};     // by suite

std::vector<std::string> certificates_in(std::string_view text) {
  return text.empty() ? std::vector<std::string>()
                      : x509::split_certificates(text).value_or(std::vector<std::string>());
}

}  // namespace

std::string client_folder(const std::string& chain_folder, const std::string& name) {
  return name == "sdk" ? chain_folder + "/sdk" : fmt::format("{}/clients/{}", chain_folder, name);
}

std::vector<std::string> client_bundles(const std::string& chain_folder) {
  std::vector<fs::path> folders{chain_folder + "/sdk"};
  std::error_code none;
  for (const auto& entry : fs::directory_iterator(chain_folder + "/clients", none)) folders.push_back(entry.path());
  std::vector<std::string> files;
  for (const fs::path& folder : folders)
    for (const std::string_view name : kBundleNames)
      if (fs::exists(folder / name, none)) files.push_back((folder / name).string());
  std::ranges::sort(files);
  return files;
}

std::string read_client_certificates(const std::string& folder) {
  std::string all;
  for (const std::string_view name : kOwnNames)
    if (const auto one = read_pem_file(fmt::format("{}/{}.crt", folder, name))) all += *one + '\n';
  return all;
}

std::vector<ClientFile> client_files(std::string_view authorities, std::string_view certificates,
                                     std::string_view keys) {
  std::vector<ClientFile> files;
  std::array<std::string, kBundleNames.size()> bundles;
  for (const std::string& one : certificates_in(authorities))
    bundles.at(std::to_underlying(x509::suite_of(one))) += one;
  if (x509::suite_of(certificates) != Suite::sm) bundles.back().clear();
  for (std::size_t i = 0; i < bundles.size(); ++i)
    if (!bundles.at(i).empty()) files.push_back({std::string(kBundleNames.at(i)), bundles.at(i), kPublicMode});
  std::size_t sm2_count = 0;
  for (std::string& one : certificates_in(certificates)) {
    const std::size_t part = x509::suite_of(one) == Suite::sm ? ++sm2_count : 0;
    files.push_back({fmt::format("{}.crt", kOwnNames.at(part)), std::move(one), kPublicMode});
  }
  std::vector<std::string> secrets = x509::split_keys(keys);
  for (std::size_t i = 0; i < std::min(secrets.size(), kOwnNames.size()); ++i)
    files.push_back({fmt::format("{}.key", kOwnNames.at(i)), std::move(secrets[i]), kSecretMode});
  return files;
}

Result<std::string> read_client_keys(const std::string& folder) {
  std::string keys;
  for (const std::string_view name : kOwnNames) {
    const std::string file = fmt::format("{}/{}.key", folder, name);
    if (!keys.empty() && !node::path_exists(file)) continue;
    keys += TRY(read_open_key_file(file)) + '\n';
  }
  return keys;
}

bool belongs_in(const std::string& bundle, Suite suite) {
  const fs::path path(bundle);
  if (path.filename() == kBundleNames.back()) return suite == Suite::sm;
  return suite == Suite::standard || !node::path_exists(path.parent_path() / "sdk.crt");
}

}  // namespace hanse::admin
