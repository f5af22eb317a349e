// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What every command has in common: a noun and a verb, -o json, an example in --help, one answer or one error, and the
// exit codes 0 (done), 1 (failed) and 2 (used wrongly). A command is a function add_…(Commands&) that declares its options
// and an action; the action knows nothing of the command line.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "base/notify.hpp"
#include "base/result.hpp"
#include "base/verdict.hpp"
#include "cli/parser/options.hpp"

namespace hanse::admin {}

namespace hanse::cli {

using namespace admin;

// The option whose values reach a contract as they were typed, blanks included.
constexpr const char* kVerbatim = "ARGUMENTS";
constexpr const char* kMessage = "TEXT";  // likewise, to another client

enum ExitCode : int { kDone = 0, kFailed = 1, kUsage = 2 };
enum class Format { text, json };

// Printed to standard output in the form that was asked for. A command that prints while it runs leaves both empty.
struct Answer {
  std::string text;
  std::string json;      // one value
  ExitCode exit_code = kDone;   // kFailed: the answer itself is that something is wrong
  // Every command that checks, verifies, backs up or reports health sets this. It is added to the text and to the JSON
  // object. Unless it has passed, the command exits with kFailed, or with `exit_code` if that is another failure.
  std::optional<Verdict> verdict = {};
};

// Returns the answer as it is printed: with its verdict in the text, the JSON and the exit code.
Answer apply_verdict(Answer answer);

using Action = std::function<Result<Answer>(Format format)>;

// Returns an empty answer, or forwards the error.
Result<Answer> without_output(const Result<void>& result);
// Renders the value that an admin function returned, or forwards its error.
template <class T>
Result<Answer> render_with(const auto& to_answer, const Result<T>& result) {
  if (!result) return pass(result);
  return to_answer(*result);
}

// Prints a line to standard output immediately, for a command that keeps running.
void print_output(const std::string& line);
// Prints a line to standard error. Pass it to admin functions that take a Notify.
void print_notice(const std::string& line);

class Commands {
 public:
  Commands();
  ~Commands();

  Command& noun(const std::string& name, const std::string& description);
  Command& root();  // for verbs without a noun
  // The action runs after parsing, so it shares its options with the returned Command: by a shared_ptr, whose second
  // owner is the action.
  Command& add(Command& parent, const std::string& verb, const std::string& description, const std::string& example,
               Action action);

  int run(int argc, const char* const* argv);

 private:
  std::unique_ptr<CLI::App> app_;
  Command root_;
  std::string format_ = "text";
  Action chosen_;
};

constexpr const char* kNodeHelp = "run nodes and manage their membership";

// Adds every command, in the order of --help.
void add_all_commands(Commands& commands);

// Each adds its commands; one file each.
void add_chain_new(Commands& commands, Command& chain);
void add_chain_run(Commands& commands, Command& chain);  // start, stop
void add_chain_status(Commands& commands, Command& chain);
void add_chain_assemble(Commands& commands, Command& chain);  // assemble, invite, join
void add_node_run(Commands& commands, Command& node);
void add_service_run(Commands& commands);  // rpc run, gateway run
void add_site(Commands& commands);
void add_node_request(Commands& commands, Command& node);
void add_node_members(Commands& commands, Command& node);  // add, promote, demote, remove
void add_proposal(Commands& commands);                     // of a governed group
void add_org(Commands& commands);                          // new, trust, distrust
void add_committee(Commands& commands, Command& node);     // committee …, node suspend
void add_group(Commands& commands);
void add_group_usage(Commands& commands, Command& group);
void add_account(Commands& commands);
void add_key(Commands& commands);
void add_certificate(Commands& commands);
void add_revocation(Commands& commands);
void add_client(Commands& commands);
void add_client_policy(Commands& commands, Command& client);  // init, add, rotate, revoke, list, explain, reload
void add_contract(Commands& commands);
void add_query(Commands& commands);                            // block, tx, receipt show
void add_proof(Commands& commands);
void add_amop(Commands& commands);  // publish, subscribe
void add_console(Commands& commands);
void add_light(Commands& commands);
void add_signer(Commands& commands);
void add_bench(Commands& commands);
void add_doctor(Commands& commands);
void add_backup(Commands& commands);  // backup, restore
void add_archive(Commands& commands);
void add_recover(Commands& commands);
void add_manual(Commands& commands);  // man, completion: of all that the others added

}  // namespace hanse::cli
