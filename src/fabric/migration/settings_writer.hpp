// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The base of the converters that turn a Fabric node's settings into the text of fabric.ini. Errors are kept in the
// CoreValues.
#pragma once
#include <filesystem>

#include "base/text_encoding.hpp"
#include "fabric/migration/core_conversion.hpp"
#include "fabric/msp/msp_folder.hpp"
#include "net/address.hpp"

namespace hanse::fabric {

class SettingsWriter {
 public:
  SettingsWriter(CoreValues& core, std::string directory) : core_(core), directory_(std::move(directory)) {}

 protected:
  static constexpr const char* kNeedsTls =
      "is not true, but Hanse requires TLS; if the node enables it in its environment, pass that with --env";

  // Text with a line break would add settings of its own.
  void add_line(const std::string& line) {
    if (printable(line) != line) core_.reject(printable(line), "has a line break or another control character");
    out_.text += line + "\n";
  }
  void start_section(const std::string& name) {
    if (!out_.text.empty()) out_.text += "\n";
    add_line("[" + name + "]");
  }
  void add(const std::string& key, const std::string& value) {
    if (!value.empty()) add_line(key + " = " + value);
  }
  void add_number(const std::string& key, std::uint64_t value) { add(key, value == 0 ? "" : std::to_string(value)); }
  void add_flag(const std::string& key, bool value) { add(key, value ? "true" : ""); }
  void warn(const std::string& text) { out_.warnings.push_back(printable(text)); }
  // Call it last. It shows no values, because some are passwords.
  void warn_of_changed_settings() {
    for (const std::string& name : core_.changed_but_ignored())
      warn(name + " differs from Fabric's sample file, but is not converted");
  }

  std::string required(const std::string& key) {
    std::string value = core_.text(key);
    if (value.empty()) core_.reject(key, "is not set; if the node gets it from its environment, pass that with --env");
    if (value.contains("${"))
      core_.reject(key, "refers to a variable, which Hanse does not expand; write out its value");
    return value;
  }
  net::HostPort required_address(const std::string& key) {
    const std::string text = required(key);
    const auto address = net::parse_host_port(text.starts_with(':') ? "0.0.0.0" + text : text);
    if (!address) core_.reject(key, "must be HOST:PORT");
    return address.value_or(net::HostPort());
  }
  std::string resolve(const std::string& path) const {
    return (std::filesystem::path(directory_) / path).lexically_normal();
  }

  // Sets `setting` to the first file in the list `key`.
  void add_first_ca(const std::string& setting, const std::string& key) {
    const std::vector<std::string> files = core_.words(key);
    if (!files.empty()) add(setting, resolve(files.front()));
    if (files.size() > 1)
      warn(fmt::format("{}: only the first file is used; put all CAs in one file, and set {} to it", key, setting));
  }

  // An MSP from Fabric CA has no TLS CAs, so the setting `key` supplies them. Fabric's sample files set it to a path
  // that need not exist.
  void add_tls_ca(const std::string& msp_folder, const std::string& key) {
    std::error_code absent;
    if (!std::filesystem::is_directory(msp_folder, absent) || !msp_files_in(msp_folder + "/tlscacerts").empty()) return;
    const auto exists = [&](const std::string& path) {
      return std::filesystem::is_regular_file(resolve(path), absent);
    };
    const std::vector<std::string> files = core_.words(key);
    if (exists(core_.text(key))) add("tls_ca", resolve(core_.text(key)));
    else if (!files.empty() && exists(files.front())) add_first_ca("tls_ca", key);
  }

  CoreValues& core_;
  const std::string directory_;
  ConvertedSettings out_;
};

}  // namespace hanse::fabric
