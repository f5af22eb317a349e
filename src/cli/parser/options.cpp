// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/parser/options.hpp"

#include <CLI/CLI.hpp>

namespace hanse::cli {

Option* Option::required(bool is_required) {
  option_->required(is_required);
  return this;
}

Option* Option::needs(const Option* other) {
  option_->needs(other->option_);
  return this;
}

Option* Option::excludes(const Option* other) {
  option_->excludes(other->option_);
  return this;
}

Option* Option::excludes(const std::string& name) {
  option_->excludes(name);
  return this;
}

Option* Option::check(const Range& range) {
  option_->check(
      std::visit([&](auto bounds) { return CLI::Range(bounds.first, bounds.second, range.label); }, range.bounds));
  return this;
}

Option* Option::check(std::function<std::string(const std::string&)> validator) {
  option_->check(std::move(validator));
  return this;
}

Option* Option::one_of(const std::vector<std::string>& choices) {
  option_->check(CLI::IsMember(choices));
  return this;
}

Option* Option::one_of_ignoring_case(const std::vector<std::string>& choices) {
  option_->transform(CLI::IsMember(choices, CLI::ignore_case));
  return this;
}

Option* Option::one_of_numbers(const std::vector<int>& choices) {
  option_->check(CLI::IsMember(choices));
  return this;
}

Option* Option::expected(int min, int max) {
  option_->expected(min, max);
  return this;
}

Option* Option::allow_extra_args(bool allow) {
  option_->allow_extra_args(allow);
  return this;
}

Option* Option::delimiter(char separator) {
  option_->delimiter(separator);
  return this;
}

Option* Option::capture_default_str() {
  option_->capture_default_str();
  return this;
}

Option* Option::default_str(const std::string& text) {
  option_->default_str(text);
  return this;
}

Option* Option::type_name(const std::string& text) {
  option_->type_name(text);
  return this;
}

Option* Option::description(const std::string& text) {
  option_->description(text);
  return this;
}

std::size_t Option::count() const { return option_->count(); }

Command::~Command() = default;

Command& Command::add_subcommand(const std::string& name, const std::string& description) {
  return subcommands_.emplace_back(*app_.add_subcommand(name, description));
}

Command& Command::add_noun(const std::string& name, const std::string& description) {
  Command& noun = add_subcommand(name, description);
  noun.app_.require_subcommand(1);
  return noun;
}

Option* Command::add_option(const std::string& name, OptionTarget target, const std::string& description) {
  return wrap(std::visit([&](auto variable) { return app_.add_option(name, variable.get(), description); }, target));
}

Option* Command::add_option_function(const std::string& name, const std::function<void(const std::string&)>& set,
                                     const std::string& description) {
  return wrap(app_.add_option_function<std::string>(name, set, description));
}

Option* Command::add_flag(const std::string& name, bool& target, const std::string& description) {
  return wrap(app_.add_flag(name, target, description));
}

Option* Command::add_flag_callback(const std::string& name, std::function<void()> set, const std::string& description) {
  return wrap(app_.add_flag_callback(name, std::move(set), description));
}

// CLI11 leaves bracketed values whole only without extra arguments, and a positional then takes just its minimum
// count. So the minimum is as large as possible, and TakeAll keeps CLI11 from enforcing it.
Option* Command::add_word_list(const std::string& name, std::vector<std::string>& target,
                               const std::string& description) {
  return wrap(app_.add_option(name, target, description)
                  ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll)
                  ->expected(CLI::detail::expected_max_vector_size - 1, CLI::detail::expected_max_vector_size)
                  ->allow_extra_args(false));
}

Option* Command::get_option(const std::string& name) { return wrap(app_.get_option(name)); }

const std::string& Command::get_name() const { return app_.get_name(); }

Option* Command::wrap(CLI::Option* option) { return &options_.emplace_back(option); }

}  // namespace hanse::cli
