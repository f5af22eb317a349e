// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/config_section.hpp"

namespace hanse {

std::string ConfigSection::text(std::string_view key, std::string_view fallback) const {
  const std::string value = file_.text_or(name_, key, "");
  return value.empty() ? std::string(fallback) : value;
}

std::string ConfigSection::required(std::string_view key, std::string_view reason) const {
  std::string value = text(key);
  if (value.empty()) reject(key, reason);
  return value;
}

std::vector<std::string> ConfigSection::list(std::string_view key, ListItems kind) const {
  auto items = read_list(file_, name_, key, kind);
  if (items) return std::move(*items);
  record(pass(items));
  return {};
}

std::uint64_t ConfigSection::number(std::string_view key, std::uint64_t fallback, std::uint64_t min,
                                    std::uint64_t max) const {
  const auto value = file_.number_or(name_, key, fallback, min, max);
  if (!value) record(pass(value));
  return value.value_or(fallback);
}

bool ConfigSection::flag(std::string_view key, bool fallback) const {
  const auto value = file_.flag_or(name_, key, fallback);
  if (!value) record(pass(value));
  return value.value_or(fallback);
}

void ConfigSection::reject(std::string_view key, std::string_view reason) const {
  if (status_) status_ = std::unexpected(file_.error_at(name_, key, reason));
}

void ConfigSection::record(const std::unexpected<Error>& failure) const {
  if (status_) status_ = failure;
}

}  // namespace hanse
