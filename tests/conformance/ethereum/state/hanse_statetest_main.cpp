// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse-statetest: Ethereum's official state tests, over all cores. Results appear in the order of the files.
#include <CLI/CLI.hpp>
#include <atomic>
#include <future>
#include <iostream>
#include <nlohmann/json.hpp>
#include <thread>

#include "base/hex.hpp"
#include "tests/conformance/ethereum/state/run_file.hpp"

using namespace hanse;
namespace fs = std::filesystem;

namespace {

std::vector<fs::path> files_of(const std::vector<fs::path>& places) {
  std::vector<fs::path> files;
  for (const fs::path& place : places) {
    if (!fs::is_directory(place)) files.push_back(place);
    else
      for (const auto& entry : fs::recursive_directory_iterator(place))
        if (entry.path().extension() == ".json" && entry.path().string().find("/.meta/") == std::string::npos)
          files.push_back(entry.path());
  }
  std::ranges::sort(files);
  return files;
}

enum class Form { failures, human, json };

class Printer {
 public:
  explicit Printer(Form form, bool with_roots) : form_(form), with_roots_(with_roots) {
    if (form_ == Form::json) std::cout << '[';
  }
  void add(const official::FileReport& report) {
    for (const auto& verdict : report.verdicts) add(verdict);
    for (const auto& [reason, count] : report.left_out) left_out_[reason] += count;
  }
  bool end() const {
    if (form_ == Form::json) std::cout << "\n]\n" << std::flush;
    std::ostream& out = form_ == Form::json ? std::cerr : std::cout;  // so that the array stands alone
    for (const auto& [reason, count] : left_out_) out << count << " skipped: " << reason << '\n';
    out << passed_ << " passed, " << failed_ << " failed" << std::endl;
    return passed_ > 0 && failed_ == 0;
  }

 private:
  void add(const official::Verdict& verdict) {
    const bool pass = verdict.error.empty();
    ++(pass ? passed_ : failed_);
    const std::string root = verdict.state_root ? "0x" + to_hex(*verdict.state_root) : "";
    if (with_roots_) std::cerr << nlohmann::json{{"pass", pass}, {"fork", verdict.fork}, {"stateRoot", root}} << '\n';
    if (form_ == Form::json) {
      nlohmann::ordered_json line{{"name", verdict.name}, {"pass", pass}, {"stateRoot", root}, {"fork", verdict.fork}};
      if (!pass) line["error"] = verdict.error;
      std::cout << (passed_ + failed_ == 1 ? "\n" : ",\n") << line;
    } else if (form_ == Form::human || !pass) {
      std::cout << (pass ? "PASS " : "FAIL ") << verdict.name << ' ' << verdict.fork << ' ' << verdict.index
                << (pass ? "" : ": ") << verdict.error << '\n';
    }
  }

  const Form form_;
  const bool with_roots_;
  std::size_t passed_ = 0, failed_ = 0;
  std::map<std::string, std::size_t> left_out_;
};

bool run(const std::vector<fs::path>& files, const official::Selection& selection, Printer&& printer) {
  std::vector<std::promise<official::FileReport>> reports(files.size());
  std::atomic<std::size_t> next = 0;
  // A trace is one text.
  std::vector<std::jthread> workers(selection.is_traced ? 1 : std::max(1u, std::thread::hardware_concurrency()));
  for (auto& worker : workers)
    worker = std::jthread([&] {
      for (std::size_t i; (i = next++) < files.size();) reports[i].set_value(official::run_file(files[i], selection));
    });
  for (auto& report : reports) printer.add(report.get_future().get());
  return printer.end();
}

}  // namespace

int main(int argc, char** argv) {
  CLI::App app(
      "Runs Ethereum's official state tests through our EVM, journal and state.\n"
      "Example: hanse-statetest --statetest.fork Osaka GeneralStateTests/stCreate2");
  official::Selection selection;
  std::string pattern;
  std::vector<fs::path> places;
  bool json = false, human = false, roots = false;
  app.add_option("PATH", places, "files, or folders of them")->required()->check(CLI::ExistingPath);
  app.add_option("--run", pattern, "only tests whose name matches this regular expression");
  app.add_option("-k", selection.name_part, "only tests whose name has this in it");
  app.add_option("--statetest.fork", selection.fork, "only this fork, for example Osaka");
  app.add_option("--statetest.index", selection.index,
                 "only this one of a fork's choices of data, gas limit and value");
  app.add_flag("--json", json, "an array of {name, pass, stateRoot, fork, error}");
  app.add_flag("--human", human, "a line for each case, not only for those that fail")->excludes("--json");
  app.add_flag("--trace", selection.is_traced, "each instruction as EIP-3155 has it, on the standard error");
  app.add_flag("--trace-summary", roots, "the state root of each case, on the standard error");
  CLI11_PARSE(app, argc, argv);
  if (!pattern.empty()) {
    try {
      selection.name = std::regex(pattern);
    } catch (const std::regex_error& problem) {
      std::cerr << "--run " << pattern << ": " << problem.what() << '\n';
      return 2;
    }
  }
  return run(files_of(places), selection,
             Printer(json    ? Form::json
                     : human ? Form::human
                             : Form::failures,
                     roots))
             ? 0
             : 1;
}
