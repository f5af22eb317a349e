// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/file/section.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <ranges>

#include "base/config_list.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"

namespace hanse::deploy {
namespace {

bool is_letter_or_digit(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9'); }

}  // namespace

Section::Section(SectionList& list, std::string header) : list_(&list), header_(std::move(header)) {
  const std::size_t space = std::min(header_.find_first_of(" \t"), header_.size());
  kind_ = header_.substr(0, space);
  name_ = trimmed(std::string_view(header_).substr(space));
}

std::vector<std::string> Section::keys() const { return list_->file_.keys(header_); }

std::string Section::text(std::string_view key, std::string_view fallback) {
  std::string value = list_->file_.text_or(header_, key, "");
  if (!is_utf8(value)) reject(key, "is not valid UTF-8; save the file as UTF-8");
  return value.empty() ? std::string(fallback) : value;
}

std::string Section::required(std::string_view key, std::string_view expected) {
  std::string value = text(key);
  if (value.empty()) reject(key, fmt::format("is missing; set it to {}", expected));
  return value;
}

std::vector<std::string> Section::list(std::string_view key, std::string_view fallback) {
  auto items = text(key).empty() ? parse_list(fallback) : parse_list(*find_as_written(list_->file_, header_, key));
  if (items) return std::move(*items);
  reject(key, items.error().text);
  return {};
}

std::uint64_t Section::number(std::string_view key, std::uint64_t fallback, std::uint64_t min, std::uint64_t max) {
  const std::string value = text(key);
  if (value.empty()) return fallback;
  const auto number = number_in(value, min, max);
  if (!number) reject(key, fmt::format("= {} must be a number from {} to {}", value, min, max));
  return number.value_or(fallback);
}

std::size_t Section::choice(std::string_view key, const std::vector<std::string_view>& choices) {
  const std::string value = text(key, choices.front());
  const auto found = std::ranges::find(choices, in_lower_case(value));
  if (found != choices.end()) return static_cast<std::size_t>(found - choices.begin());
  reject(key, fmt::format("= {} must be one of {}", value, fmt::join(choices, ", ")));
  return 0;
}

bool Section::flag(std::string_view key, bool fallback) {
  return text(key).empty() ? fallback : choice(key, {"yes", "no", "true", "false"}) % 2 == 0;
}

std::string Section::path(std::string_view key, std::string_view fallback) {
  const std::string value = text(key);
  if (value.empty()) return std::string(fallback);
  if (value.starts_with("~/")) reject(key, "cannot start with ~; use an absolute path, or one relative to this file");
  return (std::filesystem::path(list_->path_).parent_path() / value).lexically_normal();
}

std::string Section::public_file(std::string_view key, std::string_view fallback) {
  const bool uses_fallback = text(key).empty() && !fallback.empty();
  const auto content =
      list_->read_file_(path(key, std::filesystem::path(list_->path_).replace_filename(fallback).string()));
  if (uses_fallback && !content && content.error().code == Code::not_found) return {};
  if (!content) reject(key, "cannot be read: " + content.error().text);
  else if (content->contains("PRIVATE KEY")) reject(key, "contains a private key; create keys on the host instead");
  else if (!is_utf8(*content)) reject(key, "is not valid UTF-8; save that file as UTF-8");
  else return *content;
  return {};
}

void Section::reject(std::string_view key, std::string_view reason) {
  if (list_->error_) return;
  const auto header = list_->header_lines_.find(header_);
  if (list_->file_.find(header_, key) || header == list_->header_lines_.end())
    list_->error_ = list_->file_.error_at(header_, key, reason);
  else
    list_->error_ = Error{Code::bad_config, fmt::format("{}:{}: [{}] {}{}{}", list_->path_, header->second, header_,
                                                        key, key.empty() ? "" : " ", reason)};
  list_->error_->text = printable(list_->error_->text);
}

SectionList::SectionList(ConfigFile file, std::string_view text, std::string path, ReadFile read_file)
    : file_(std::move(file)), path_(std::move(path)), read_file_(std::move(read_file)) {
  // ConfigFile lists the headers in order, but without their lines.
  std::size_t number = 0, index = 0;
  for (const auto part : std::views::split(text, '\n')) {
    ++number;
    const auto line = ConfigFile::parse({part.begin(), part.end()}, "");
    if (line && !line->sections().empty() && index < file_.sections().size()) {
      const std::string& header = file_.sections()[index++];
      const auto [first, is_new] = header_lines_.try_emplace(header, number);
      if (!is_new && !error_)
        error_ = Error{Code::bad_config, fmt::format("{}:{}: [{}] already appears on line {}; rename or merge it",
                                                     path_, number, printable(header), first->second)};
    }
  }
}

std::vector<Section> SectionList::all() {
  std::vector<Section> sections;
  sections.reserve(file_.sections().size());
  for (const std::string& header : file_.sections()) sections.emplace_back(*this, header);
  return sections;
}

std::vector<Section> SectionList::named(std::string_view kind) {
  std::vector<Section> sections = all();
  std::erase_if(sections, [&](const Section& section) { return section.kind() != kind; });
  return sections;
}

Result<void> SectionList::check() const {
  if (error_) return std::unexpected(*error_);
  return {};
}

Result<void> SectionList::finish() const {
  TRY(check());
  return file_.check_all_read();
}

bool is_plain_name(std::string_view name) {
  return !name.empty() && name.size() <= 32 && is_letter_or_digit(name.front()) &&
         std::ranges::all_of(name, [](char c) { return is_letter_or_digit(c) || c == '-' || c == '_'; });
}

bool is_hidden_by_sandbox(const std::string& path) {
  constexpr std::array kHidden{"/home/", "/root/", "/tmp/", "/var/tmp/"};
  return std::ranges::any_of(kHidden, [&](const char* hidden) { return (path + "/").starts_with(hidden); });
}

bool is_plain_path(std::string_view path) {
  if (path.starts_with('/')) path.remove_prefix(1);
  const auto is_allowed = [](char c) { return is_letter_or_digit(c) || c == '-' || c == '_' || c == '.'; };
  return !path.empty() && std::ranges::all_of(std::views::split(path, '/'), [&](const auto part) {
    const std::string_view component(part.begin(), part.end());
    return !component.empty() && component != "." && component != ".." && std::ranges::all_of(component, is_allowed);
  });
}

}  // namespace hanse::deploy
