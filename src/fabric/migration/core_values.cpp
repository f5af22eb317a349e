// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/migration/core_values.hpp"

#include <fmt/ranges.h>
#include <yaml-cpp/yaml.h>

#include <algorithm>
#include <charconv>
#include <ranges>
#include <set>
#include <sstream>

#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "fabric/migration/sample_values.hpp"

namespace hanse::fabric {
namespace {

// YAML's aliases can make a short file expand without end.
constexpr std::size_t kYamlNodesMax = 10'000, kYamlBytesMax = 1U << 20;

std::string variable_of(std::string_view name) {
  std::string key = in_lower_case(name);
  std::ranges::replace(key, '.', '_');
  return key.starts_with("core_") || key.starts_with("orderer_") ? key.substr(key.find('_') + 1) : key;
}

std::vector<std::string> scalars_in(const YAML::Node& list) {
  std::vector<std::string> all;
  for (const YAML::Node& one : list)
    if (one.IsScalar()) all.push_back(one.Scalar());
  return all;
}

Result<void> check_expansion(const YAML::Node& root) {
  std::vector<YAML::Node> open{root};
  std::size_t bytes = 0;
  for (std::size_t count = 1; !open.empty(); ++count) {
    const YAML::Node node = open.back();
    open.pop_back();
    bytes += node.IsScalar() ? node.Scalar().size() : 0;
    if (count + open.size() > kYamlNodesMax || bytes > kYamlBytesMax)
      return fail(Code::bad_config, "it has more than 10,000 values or 1 MiB of text");
    for (const auto& child : node) {
      if (node.IsMap()) open.push_back(child.first);
      open.push_back(node.IsMap() ? child.second : YAML::Node(child));
    }
  }
  return {};
}

Result<YAML::Node> load_yaml(const std::string& text) try {
  YAML::Node root = YAML::Load(text);
  TRY(check_expansion(root));
  return root;
} catch (const YAML::Exception& problem) {
  return fail(Code::bad_config, "{}; indent YAML with spaces, not tabs", printable(problem.what()));
}

CoreValues::Item item_of(const YAML::Node& mapping) {
  CoreValues::Item item;
  for (const auto& member : mapping)
    item[member.first.Scalar()] = member.second.IsSequence()
                                      ? fmt::to_string(fmt::join(scalars_in(member.second), ", "))
                                      : member.second.Scalar();
  return item;
}

// As in a shell, a comment starts at a # that follows whitespace and is outside quotes.
std::string_view without_comment(std::string_view line) {
  char quote = 0;
  for (std::size_t i = 1; i < line.size(); ++i) {
    if (quote != 0) quote = line[i] == quote ? '\0' : quote;
    else if (line[i] == '"' || line[i] == '\'') quote = line[i];
    else if (line[i] == '#' && (line[i - 1] == ' ' || line[i - 1] == '\t')) return line.substr(0, i);
  }
  return line;
}

std::string_view unquoted(std::string_view text) {
  const bool is_quoted = text.size() >= 2 && text.front() == text.back() && (text[0] == '"' || text[0] == '\'');
  return is_quoted ? text.substr(1, text.size() - 2) : text;
}

bool is_sample_value(const std::string& variable, std::string value) {
  std::erase(value, ' ');
  value = in_lower_case(value);
  std::istringstream words{std::string(kSampleValues)};
  for (std::string word, section; words >> word;) {
    if (word.starts_with('[')) section = word.substr(1, word.size() - 2) + ".";
    const std::size_t equals = word.find('=');
    if (equals == word.npos || variable_of(section + word.substr(0, equals)) != variable) continue;
    const std::string sample = in_lower_case(word.substr(equals + 1));
    if (value == sample || (sample.ends_with('*') && value.starts_with(sample.substr(0, sample.size() - 1))))
      return true;
  }
  return false;
}

}  // namespace

void CoreValues::set(const std::string& name, std::string text, bool is_list) {
  Value& value = values_.try_emplace(variable_of(name), Value{name}).first->second;
  value.text = std::move(text);
  value.is_list = is_list;
}

Result<void> CoreValues::add_yaml(const std::string& text, const std::string& name) {
  const auto root = load_yaml(text);
  if (!root) return fail(Code::bad_config, "{}: {}", name, root.error().text);
  if (!root->IsMap()) return fail(Code::bad_config, "{} is not a Fabric node's core.yaml or orderer.yaml", name);
  std::vector<std::pair<std::string, YAML::Node>> open{{"", *root}};
  while (!open.empty()) {
    const auto [path, node] = open.back();
    open.pop_back();
    if (path.size() > 1000) return fail(Code::bad_config, "{} has a key of more than 1,000 characters", name);
    if (node.IsScalar()) set(path, node.Scalar(), false);
    if (node.IsSequence() && node.size() > 0) set(path, YAML::Dump(node), true);
    if (!node.IsMap()) continue;
    for (const auto& child : node)
      open.emplace_back((path.empty() ? "" : path + ".") + child.first.Scalar(), child.second);
  }
  return {};
}

Result<void> CoreValues::add_environment(const std::string& text, const std::string& name) {
  std::size_t number = 0;
  for (const auto part : std::views::split(text, '\n')) {
    std::string_view line = trimmed(without_comment({part.begin(), part.end()}));
    ++number;
    for (const std::string_view prefix : {"export ", "declare -x ", "- "})  // As in a shell script and a Compose file.
      if (line.starts_with(prefix)) line = unquoted(trimmed(line.substr(prefix.size())));
    if (line.empty() || line.starts_with('#')) continue;
    if (!line.contains('=')) return fail(Code::bad_config, "{}, line {}: expected NAME=VALUE", name, number);
    if (line.starts_with(prefix_) || line.starts_with("CHAINCODE_") || line.starts_with("FABRIC_"))
      TRY(add_assignment(line));
  }
  return {};
}

Result<void> CoreValues::add_assignment(std::string_view assignment) {
  const std::size_t equals = assignment.find('=');
  if (equals == std::string_view::npos) return fail(Code::bad_config, "'{}' is not KEY=VALUE", printable(assignment));
  set(std::string(trimmed(assignment.substr(0, equals))), std::string(unquoted(trimmed(assignment.substr(equals + 1)))),
      false);
  return {};
}

const CoreValues::Value* CoreValues::use(const std::string& key) {
  const auto found = values_.find(variable_of(key));
  if (found == values_.end() || found->second.text.empty()) return nullptr;
  found->second.is_used = true;
  found->second.name = key;
  return &found->second;
}

void CoreValues::reject(const std::string& key, std::string_view why) {
  if (status_) status_ = fail(Code::bad_config, "{} {}", key, why);
}

std::string CoreValues::text(const std::string& key) {
  const Value* value = use(key);
  if (value && value->is_list) reject(key, "must be a single value");
  return value && !value->is_list ? value->text : "";
}

bool CoreValues::flag(const std::string& key) {
  const std::string value = in_lower_case(text(key));
  if (std::set<std::string_view>{"true", "t", "1", "yes", "on"}.contains(value)) return true;
  if (!std::set<std::string_view>{"false", "f", "0", "no", "off", ""}.contains(value))
    reject(key, "must be true or false");
  return false;
}

std::uint64_t CoreValues::duration_ms(const std::string& key) {
  const std::map<std::string_view, double> units{{"ms", 1}, {"s", 1000}, {"m", 60'000}, {"h", 3'600'000}};
  const std::string value = text(key);
  double total = 0;
  for (std::string_view rest = value; !rest.empty();) {
    double number = 0;
    const auto [end, error] = std::from_chars(rest.begin(), rest.end(), number, std::chars_format::fixed);
    rest = {end, rest.end()};
    const auto unit = units.find(rest.substr(0, rest.find_first_of("0123456789")));
    if (error != std::errc() || unit == units.end() || !(number >= 0 && number < 1e9)) {
      reject(key, "must be a duration such as 30s or 15m");
      return 0;
    }
    rest.remove_prefix(unit->first.size());
    total = std::min(total + number * unit->second, 1e15);
  }
  return static_cast<std::uint64_t>(total);
}

std::vector<std::string> CoreValues::words(const std::string& key) {
  const Value* value = use(key);
  if (!value) return {};
  // An orderer's variables write a list in brackets.
  if (value->is_list || value->text.starts_with('[')) return scalars_in(load_yaml(value->text).value_or(YAML::Node()));
  std::istringstream input(value->text);
  return {std::istream_iterator<std::string>(input), {}};
}

std::vector<CoreValues::Item> CoreValues::items(const std::string& key) {
  const Value* value = use(key);
  if (!value) return {};
  const YAML::Node root = load_yaml(value->text).value_or(YAML::Node());
  if (root.IsMap()) return {item_of(root)};
  const auto is_map = [](const YAML::Node& one) { return one.IsMap(); };
  if (!root.IsSequence() || !std::all_of(root.begin(), root.end(), is_map)) {
    reject(key, "must be a list of mappings");
    return {};
  }
  std::vector<Item> all;
  for (const YAML::Node& one : root) {
    Item& item = all.emplace_back();
    for (const auto& [name, text] : item_of(one)) item[in_lower_case(name)] = text;
  }
  return all;
}

bool CoreValues::is_used(const std::string& key) const {
  const auto found = values_.find(variable_of(key));
  return found != values_.end() && (found->second.is_used || found->second.text.empty());
}

std::vector<std::string> CoreValues::used() const {
  std::vector<std::string> names;
  for (const auto& [key, value] : values_)
    if (value.is_used) names.push_back(value.name);
  return names;
}

std::vector<std::string> CoreValues::changed_but_ignored() const {
  std::vector<std::string> names;
  for (const auto& [key, value] : values_) {
    if (value.is_used || value.text.empty()) continue;
    const YAML::Node list = value.is_list ? load_yaml(value.text).value_or(YAML::Node()) : YAML::Node();
    if (!is_sample_value(key, value.is_list ? fmt::to_string(fmt::join(scalars_in(list), ",")) : value.text))
      names.push_back(value.name);
  }
  return names;
}

std::vector<std::string> CoreValues::ignored() const {
  const std::vector<std::string> read = used();
  const auto has_read = [&](const std::string& section) {
    const std::string prefix = variable_of(section);
    return std::ranges::any_of(read, [&](const std::string& name) { return variable_of(name).starts_with(prefix); });
  };
  std::set<std::string> names;
  for (const auto& [key, value] : values_) {
    if (value.is_used || value.text.empty()) continue;
    std::size_t dot = value.name.find('.');
    while (dot != std::string::npos && has_read(value.name.substr(0, dot + 1))) dot = value.name.find('.', dot + 1);
    names.insert(printable(dot == std::string::npos ? value.name : value.name.substr(0, dot) + ".*"));
  }
  return {names.begin(), names.end()};
}

}  // namespace hanse::fabric
