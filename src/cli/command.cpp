// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/command.hpp"

#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <ranges>
#include <utility>

#include "access/rpc/version.hpp"
#include "base/check.hpp"
#include "base/incomplete_status.hpp"
#include "base/text_encoding.hpp"
#include "cli/deploy/deployed_commands.hpp"
#include "cli/parser/command_errors.hpp"
#include "cli/parser/risks.hpp"
#include "cli/shell/address_options.hpp"
#include "client/requests/unseen_payment.hpp"
#include "codec/json_writer.hpp"
#include "codec/verdict_json.hpp"

namespace hanse::cli {
namespace {

// Chain data can contain escape sequences that would rewrite what a terminal shows.
std::string printable_lines(std::string_view text) {
  std::vector<std::string> lines;
  for (const auto part : std::views::split(text, '\n')) {
    std::string_view line(part.begin(), part.end());
    if (line.ends_with('\r')) line.remove_suffix(1);
    lines.push_back(printable(line));
  }
  return fmt::format("{}", fmt::join(lines, "\n"));
}

void print(std::FILE* to, std::string_view text) {
  std::string escaped;
  if (to == stderr || ::isatty(::fileno(to)) == 1) {
    escaped = printable_lines(text);
    text = escaped;
  }
  if (text.empty()) return;
  std::fwrite(text.data(), 1, text.size(), to);
  if (text.back() != '\n') std::fputc('\n', to);
  std::fflush(to);
}

// A program reads the error where it reads the answer; a person sees it in both forms, after `speaker`.
void report(std::string_view speaker, const Error& error, Format format) {
  print(stderr, fmt::format("{}: {}", speaker, error.text));
  if (format != Format::json) return;
  JsonWriter json;
  json.begin_object().key("error").begin_object();
  json.key("code").number(std::int64_t{static_cast<std::int32_t>(error.code)}).key("text").text(error.text);
  if (error.risks != Risks()) {
    json.key("risks").begin_array();
    for (const std::string_view name : error.risks.names()) json.text(name);
    json.end_array();
  }
  print(stdout, json.end_object().end_object().take());
}

using Words = std::vector<std::string>;

// -o where it stands at `at`, in any of the forms that the parser takes.
struct OutputOption {
  std::size_t word_count = 0;  // 0: another word stands there
  std::string value;
};
OutputOption output_at(const Words& words, std::size_t at) {
  const std::string& word = words[at];
  if (word == "-o" || word == "--output")
    return at + 1 < words.size() ? OutputOption{2, words[at + 1]} : OutputOption{1, ""};
  if (word.starts_with("--output=")) return {1, word.substr(word.find('=') + 1)};
  if (word.starts_with("-o")) return {1, word.substr(2)};
  return {};
}

// Of a line that may be wrong everywhere else.
Format format_of(const Words& words) {
  Format format = Format::text;
  for (std::size_t i = 0; i < words.size() && words[i] != "--"; ++i)
    if (const auto option = output_at(words, i); option.word_count > 0)
      format = CLI::detail::to_lower(option.value) == "json" ? Format::json : Format::text;
  return format;
}

// As the parser wants them: a noun with one verb needs none (`hanse block latest`), and -o may stand before the
// command.
Words in_order(const CLI::App& root, const Words& words) {
  Words command, output;
  const CLI::App* app = &root;
  std::size_t at = 0;
  while (at < words.size()) {
    const std::size_t count = output_at(words, at).word_count;
    const auto first = words.begin() + static_cast<std::ptrdiff_t>(at);
    const auto next = app->get_subcommands([&](const CLI::App* one) { return one->get_name() == *first; });
    if (count == 0 && next.empty()) break;
    if (count > 0) output.insert(output.end(), first, first + static_cast<std::ptrdiff_t>(count));
    else command.push_back(*first), app = next.front();
    at += std::max<std::size_t>(count, 1);
  }
  const auto verbs = app->get_subcommands({});
  const bool asks_for_help = at < words.size() && (words[at] == "--help" || words[at] == "-h");
  const bool omits_verb = at == words.size() || words[at].starts_with('-');
  // `hanse bench` is short for `hanse bench run`.
  if (command == Words{"bench"} && omits_verb && !asks_for_help) {
    command.emplace_back("run");
    command.insert(command.end(), output.begin(), output.end());
  } else if (app != &root && verbs.size() < 2 && !asks_for_help) {
    if (!verbs.empty()) command.push_back(verbs.front()->get_name());
    command.insert(command.end(), output.begin(), output.end());
  }
  command.insert(command.end(), words.begin() + static_cast<std::ptrdiff_t>(at), words.end());
  return command;
}

// CLI11 takes ++ for the end of a command and drops it, unless it is an option's value or follows --.
void check_no_terminator(const Words& words) {
  const auto is_option = [](const std::string& word) { return word.starts_with("--") && !word.contains('='); };
  for (std::size_t i = 1; i < words.size() && words[i] != "--"; ++i)
    if (words[i] == "++" && !is_option(words[i - 1]))
      throw CLI::ParseError("to pass ++ as an argument, put it after --, with all options before the --",
                            CLI::ExitCodes::ExtrasError);
}

// CLI11 takes any word that starts with -h for a request for help, and would exit with 0 without running the command.
void parse_words(CLI::App& root, Words reversed, const Words& typed) {
  try {
    root.parse(std::move(reversed));
  } catch (const CLI::CallForHelp&) {
    const auto is_help = [](const std::string& word) { return word == "-h" || word == "-help" || word == "--help"; };
    if (std::ranges::any_of(typed, is_help)) throw;
    throw CLI::ParseError("to pass an argument that starts with -h, put it after --, with all options before the --",
                          CLI::ExitCodes::ExtrasError);
  }
}

// `hanse dev` runs only a command that follows --. Any other stray word is a mistake.
void check_dev_command(const CLI::App& root, const Words& words) {
  for (const CLI::App* verb : root.get_subcommands()) {
    const CLI::Option* const command = verb->get_name() == "dev" ? verb->get_option_no_throw(kVerbatim) : nullptr;
    const auto after_dashes = std::max<std::ptrdiff_t>(0, words.end() - std::ranges::find(words, "--") - 1);
    if (command != nullptr && std::cmp_greater(command->count(), after_dashes))
      throw CLI::ParseError(fmt::format("unexpected argument \"{}\"; to run a command, put it after --",
                                        printable(command->results().front())),
                            CLI::ExitCodes::ExtrasError);
  }
}

}  // namespace

Answer apply_verdict(Answer answer) {
  if (!answer.verdict) return answer;
  const Verdict verdict = *std::exchange(answer.verdict, std::nullopt);
  if (!verdict.has_passed() && answer.exit_code == kDone) answer.exit_code = kFailed;
  for (const std::string& what : verdict.unchecked()) {
    if (!answer.text.empty() && !answer.text.ends_with('\n')) answer.text += '\n';
    answer.text += "INCOMPLETE: " + what;
  }
  CHECK(answer.json.starts_with('{') && answer.json.ends_with('}'));
  JsonWriter json;
  json.raw(std::string_view(answer.json).substr(0, answer.json.size() - 1));
  answer.json = write_verdict(json, verdict).end_object().take();
  return answer;
}

Result<Answer> without_output(const Result<void>& result) { return result ? Result<Answer>() : pass(result); }

void print_output(const std::string& line) { print(stdout, line); }

void print_notice(const std::string& line) { print(stderr, line); }

Commands::Commands() : app_(std::make_unique<CLI::App>("Hanse, a consortium ledger", "hanse")), root_(*app_) {
  app_->require_subcommand(1);
  app_->set_version_flag("--version", std::string("hanse ") + kVersion);
}
Commands::~Commands() = default;

Command& Commands::root() { return root_; }

Command& Commands::noun(const std::string& name, const std::string& description) {
  return root_.add_noun(name, description);
}

Command& Commands::add(Command& parent, const std::string& verb, const std::string& description,
                       const std::string& example, Action action) {
  Command& command = parent.add_subcommand(verb, description);
  CLI::App* app = &command.parser();
  app->footer("Example:\n  " + example);
  app->add_option("-o,--output", format_, "output format")
      ->transform(CLI::IsMember({"text", "json"}, CLI::ignore_case))
      ->capture_default_str();
  app->callback([this, action = std::move(action)] { chosen_ = action; });
  return command;
}

int Commands::run(int argc, const char* const* argv) {
  const Words typed(argv + 1, argv + argc);
  check_values(*app_);
  auto completed = apply_named_profile(*app_, in_order(*app_, typed));
  if (!completed) {
    report("error", completed.error(), format_of(typed));
    return kUsage;
  }
  const bool asks_for_help = option_value(typed, "--help") || option_value(typed, "-h");
  const auto relay = asks_for_help ? nullptr : relay_to_hosts(locate_values(*app_, *completed), *completed);
  const TypedCommand command = locate_values(*app_, *completed);
  const Action on_hosts = action_on_hosts(command, *completed);
  if (!relay) completed = pass(relay);
  else if (!asks_for_help) completed = replace_address_names(command, std::move(*completed));
  if (!completed) {
    report("error", completed.error(), format_of(typed));
    return kFailed;
  }
  Words words = std::move(*completed);
  mark_text(command, words);
  separate_empty_values(command, words);
  std::ranges::reverse(words);  // as CLI11 takes them
  try {
    check_no_terminator(typed);
    parse_words(*app_, std::move(words), typed);
    check_dev_command(*app_, typed);
  } catch (const CLI::ParseError& problem) {
    if (problem.get_exit_code() == 0 && command.has_help_among_text) {
      print_output(app_->help());
      print_notice("the command did not run; to pass -h or --help as text, put it after --");
      return kUsage;
    }
    if (problem.get_exit_code() == 0) return app_->exit(problem);  // prints help or version
    const UsageError error = usage_error(*app_, problem);
    report(error.command, {Code::bad_request, error.text}, format_of(typed));
    return kUsage;
  }
  const Format format = format_ == "json" ? Format::json : Format::text;
  const bool reports_incomplete = std::getenv(kIncompleteStatusVariable) != nullptr;
  ::unsetenv(kIncompleteStatusVariable);  // It is not meant for the processes that this command starts.
  auto answer = on_hosts ? on_hosts(format) : chosen_(format);
  const bool is_incomplete = answer && answer->verdict && answer->verdict->name() == "incomplete";
  if (answer) answer = apply_verdict(std::move(*answer));
  if (!answer) {
    report("error", answer.error(), format);
    print(stderr, command_accepting(answer.error().risks, typed));
    client::confirm_outcomes_shown();
    return kFailed;
  }
  const bool is_terminal = ::isatty(STDOUT_FILENO) == 1;
  print(stdout, format == Format::json ? answer->json : add_checksums(command.path, typed, answer->text, is_terminal));
  if (std::ferror(stdout) == 0 || errno == EPIPE) {
    client::confirm_outcomes_shown();
    return is_incomplete && reports_incomplete ? kIncompleteStatus : answer->exit_code;
  }
  print(stderr,
        fmt::format("error: the command completed, but its output could not be written: {}", std::strerror(errno)));
  return kFailed;
}

}  // namespace hanse::cli
