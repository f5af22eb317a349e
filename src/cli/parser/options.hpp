// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Declares subcommands and their options. This is a facade over CLI11, whose templates are slow to compile: only the
// files of this directory and command.cpp include the library. Methods that CLI11 also has keep its names.
#pragma once

#include <cstdint>
#include <functional>
#include <list>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace CLI {
class App;
class Option;
}  // namespace CLI

namespace hanse::cli {

template <typename... Types>
using ReferenceToOneOf = std::variant<std::reference_wrapper<Types>...>;

// The variable that receives an option's value. It must outlive parsing. To support another type, add it here.
using OptionTarget =
    ReferenceToOneOf<std::string, std::vector<std::string>, int, std::int64_t, std::uint16_t, std::uint32_t,
                     std::uint64_t, double, std::optional<std::string>, std::optional<std::uint32_t>,
                     std::optional<std::uint64_t>, std::optional<std::int64_t>, std::vector<int>>;

// Inclusive bounds. Help shows their type and values, or `label` if there is one.
struct Range {
  Range(int min, int max) : bounds(std::pair(min, max)) {}
  Range(std::uint32_t min, std::uint32_t max) : bounds(std::pair(min, max)) {}
  Range(std::uint64_t min, std::uint64_t max, const char* name = "") : bounds(std::pair(min, max)), label(name) {}
  Range(std::int64_t min, std::int64_t max, const char* name = "") : bounds(std::pair(min, max)), label(name) {}
  Range(double min, double max) : bounds(std::pair(min, max)) {}

  std::variant<std::pair<int, int>, std::pair<std::uint32_t, std::uint32_t>, std::pair<std::uint64_t, std::uint64_t>,
               std::pair<std::int64_t, std::int64_t>, std::pair<double, double>>
      bounds;
  const char* label = "";
};

// One option or positional argument, owned by its Command. Each setter returns the option, so calls can be chained.
class Option {
 public:
  explicit Option(CLI::Option* option) : option_(option) {}

  Option* required(bool is_required = true);
  Option* needs(const Option* other);
  Option* excludes(const Option* other);
  Option* excludes(const std::string& name);

  Option* check(const Range& range);
  // The validator returns an empty string to accept the value, or else the reason for rejecting it.
  Option* check(std::function<std::string(const std::string&)> validator);
  Option* one_of(const std::vector<std::string>& choices);
  // The variable receives the value as it is spelled in `choices`.
  Option* one_of_ignoring_case(const std::vector<std::string>& choices);
  Option* one_of_numbers(const std::vector<int>& choices);

  // Sets how many values a list takes. A `max` of -1 means any number.
  Option* expected(int min, int max);
  // With false, each occurrence of a list option takes one value and leaves the rest to the positional arguments.
  Option* allow_extra_args(bool allow = true);
  Option* delimiter(char separator);

  // Shows the variable's current value in help as the default.
  Option* capture_default_str();
  // These change only what help shows.
  Option* default_str(const std::string& text);
  Option* type_name(const std::string& text);
  Option* description(const std::string& text);

  // Returns how many values the command line gave. Call it after parsing.
  std::size_t count() const;

 private:
  CLI::Option* option_;
};

// A noun or a verb of the command line. A name without leading dashes declares a positional argument.
class Command {
 public:
  explicit Command(CLI::App& app) : app_(app) {}
  Command(const Command&) = delete;
  Command& operator=(const Command&) = delete;
  ~Command();

  Command& add_subcommand(const std::string& name, const std::string& description);
  // Adds a subcommand that requires one of its own subcommands.
  Command& add_noun(const std::string& name, const std::string& description);

  Option* add_option(const std::string& name, OptionTarget target, const std::string& description = "");
  Option* add_option_function(const std::string& name, const std::function<void(const std::string&)>& set,
                              const std::string& description);
  Option* add_flag(const std::string& name, bool& target, const std::string& description = "");
  Option* add_flag_callback(const std::string& name, std::function<void()> set, const std::string& description);
  // Adds a positional argument that takes any number of values verbatim; add_option would split "[a,b]".
  Option* add_word_list(const std::string& name, std::vector<std::string>& target, const std::string& description);

  // Returns an option that has already been added.
  Option* get_option(const std::string& name);
  const std::string& get_name() const;
  CLI::App& parser() const { return app_; }

 private:
  Option* wrap(CLI::Option* option);

  CLI::App& app_;
  // Lists keep the addresses that were handed out valid.
  std::list<Option> options_;
  std::list<Command> subcommands_;
};

}  // namespace hanse::cli
