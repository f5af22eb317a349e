// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/shell/named_files.hpp"

#include <algorithm>
#include <filesystem>

#include "base/display/nearest_word.hpp"
#include "base/text_encoding.hpp"
#include "client/requests/account_store.hpp"
#include "os/directories.hpp"
#include "os/files.hpp"

namespace hanse::shell {

namespace fs = std::filesystem;

std::string user_directory() { return fs::path(client::default_account_folder()).parent_path(); }

bool is_valid_name(std::string_view name) {
  constexpr std::size_t kNameSizeMax = 32;
  const auto is_letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
  const auto is_allowed = [&](char c) { return is_letter(c) || (c >= '0' && c <= '9') || c == '_' || c == '-'; };
  return !name.empty() && name.size() <= kNameSizeMax && is_letter(name.front()) &&
         std::ranges::all_of(name, is_allowed);
}

Result<std::string> NamedFiles::path_of(const std::string& name) const {
  if (is_valid_name(name)) return directory + "/" + name + extension;
  return fail(Code::bad_request,
              "invalid {} name \"{:.100}\": use up to 32 letters, digits, '_' and '-', starting with a letter", kind,
              printable(name));
}

Result<std::string> NamedFiles::find(const std::string& name) const {
  std::string path = TRY(path_of(name));
  if (std::error_code error; fs::exists(path, error) || error) return path;
  return fail(Code::not_found, "there is no {0} named {1}; see `hanse {0} list`{2}", kind, name,
              did_you_mean(name, names()));
}

Result<void> NamedFiles::write(const std::string& name, std::string_view text) const {
  const std::string path = TRY(path_of(name));
  TRY(make_directories(directory));
  return write_small_file(path, text, kSecretMode);
}

Result<void> NamedFiles::remove(const std::string& name) const {
  const std::string path = TRY(find(name));
  std::error_code error;
  fs::remove(path, error);
  if (error) return fail(Code::io, "cannot remove {}: {}", path, error.message());
  return {};
}

std::vector<std::string> NamedFiles::names() const {
  std::vector<std::string> all;
  std::error_code error;
  for (fs::directory_iterator at(directory, error), end; !error && at != end; at.increment(error))
    if (at->path().extension() == extension && is_valid_name(at->path().stem().string()))
      all.push_back(at->path().stem());
  std::ranges::sort(all);
  return all;
}

}  // namespace hanse::shell
