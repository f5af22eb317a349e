// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "tests/conformance/ethereum/state/run_file.hpp"

#include <fstream>
#include <iostream>
#include <set>

#include "base/hex.hpp"
#include "tests/conformance/ethereum/state/case.hpp"
#include "tests/conformance/ethereum/state/trace_lines.hpp"

namespace hanse::official {
namespace {

const std::map<std::string, vm::Fork> kForks{{"Shanghai", vm::Fork::shanghai},
                                             {"Cancun", vm::Fork::cancun},
                                             {"Prague", vm::Fork::prague},
                                             {"Osaka", vm::Fork::osaka}};

// They begin with storage under an account that has neither nonce nor code. No chain has come to that since EIP-161: a
// contract has a nonce before its code runs. journal.hpp relies on it.
const std::set<std::string> kImpossibleStates{"create2collisionStorageParis", "dynamicAccountOverwriteEmpty_Paris",
                                              "RevertInCreateInInit_Paris"};

const char* why_left_out(const std::string& stem, const std::string& fork) {
  if (kImpossibleStates.contains(stem)) return "a state that no chain has had since EIP-161";
  if (!kForks.contains(fork)) return "rules of a fork before Shanghai";
  return nullptr;
}

std::string why_wrong(const Json& post, bool is_rejected, const Hash& root, const Hash& logs) {
  const Hash root_wanted = number_of(post.at("hash")).to_be(), logs_wanted = number_of(post.at("logs")).to_be();
  if (is_rejected && !post.contains("expectException")) return "the transaction was refused";
  if (!is_rejected && post.contains("expectException"))
    return "the transaction was not refused: " + post["expectException"].get<std::string>();
  if (root != root_wanted) return fmt::format("the state root is {}, not {}", to_hex(root), to_hex(root_wanted));
  if (logs != logs_wanted) return fmt::format("the hash of the logs is {}, not {}", to_hex(logs), to_hex(logs_wanted));
  return {};
}

void run_case(const Json& test, vm::Fork fork, const Json& post, bool is_traced, Verdict& verdict) {
  const vm::BlockInfo block = block_of(test.at("env"), fork);
  const Transaction transaction(test.at("transaction"), post.at("indexes"), block);
  state::MapState state = state_of(test.at("pre"));
  state::CodeCache codes(vm::analyse_code, 1 << 20);
  state::Journal journal(Suite::standard, state, codes);
  const vm::Contracts contracts;
  vm::Evm evm(block, journal, contracts);
  TraceLines lines(std::cerr);
  if (is_traced) evm.trace(&lines);
  journal.begin_transaction();
  bool is_rejected = transaction.is_refused(state);
  if (!is_rejected) {
    const auto ended = evm.transact(transaction.message);
    if (!ended) throw std::runtime_error(ended.error().text);
    is_rejected = ended->ending == vm::Ending::rejected;
    if (is_traced) lines.end(ended->gas_used, ended->text);
  }
  const auto logs = journal.take_logs();
  journal.end_transaction(!is_rejected);
  verdict.state_root = state_root(state, journal.diff().value());
  verdict.error = why_wrong(post, is_rejected, *verdict.state_root, logs_hash(logs));
}

bool is_chosen(const Selection& selection, const std::string& name) {
  return name.find(selection.name_part) != std::string::npos &&
         (!selection.name || std::regex_search(name, *selection.name));
}

void run_fork(const std::string& name, const Json& test, const std::string& fork, const Selection& selection,
              FileReport& report) {
  const Json& posts = test.at("post").at(fork);
  for (std::size_t index = 0; index < posts.size(); ++index) {
    if (selection.index.value_or(index) != index) continue;
    Verdict verdict{.name = name, .fork = fork, .index = index};
    try {
      run_case(test, kForks.at(fork), posts[index], selection.is_traced, verdict);
    } catch (const std::exception& problem) {
      verdict.error = problem.what();
    }
    report.verdicts.push_back(std::move(verdict));
  }
}

void run_test(const std::string& stem, const std::string& name, const Json& test, const Selection& selection,
              FileReport& report) {
  if (!is_chosen(selection, name)) return;
  if (!test.contains("transaction")) {
    ++report.left_out["the older format, of code without a transaction, under the rules of 2015"];
    return;
  }
  for (const auto& [fork, posts] : test.at("post").items()) {
    if (!selection.fork.empty() && selection.fork != fork) continue;
    if (const char* reason = why_left_out(stem, fork)) report.left_out[reason] += posts.size();
    else run_fork(name, test, fork, selection, report);
  }
}

}  // namespace

FileReport run_file(const std::filesystem::path& path, const Selection& selection) {
  FileReport report;
  try {
    std::ifstream file(path);
    const Json content = Json::parse(file);
    for (const auto& [name, test] : content.items()) run_test(path.stem().string(), name, test, selection, report);
  } catch (const std::exception& problem) {
    report.verdicts.push_back({.name = path.string(), .error = problem.what()});
  }
  return report;
}

}  // namespace hanse::official
