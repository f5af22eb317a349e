// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/dev/run_text.hpp"

#include <sstream>

#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "codec/abi.hpp"
#include "protocol/checksum_address.hpp"

namespace hanse::cli {
namespace {

std::string address_text(const Address& address) { return checksum_address(Suite::standard, address); }

// The hash comes last, so that a narrow terminal wraps only the hash.
std::string heading(const node::RunReport& run) {
  std::string text = fmt::format("{} {}", run.transaction ? "block" : "call at block", run.block);
  text += fmt::format("  {}", address_text(run.from));
  if (run.to) text += fmt::format(" → {}", address_text(*run.to));
  else if (run.created) text += fmt::format(" creates {}", address_text(*run.created));
  else text += " creates a contract";
  if (run.to && !run.selector.empty()) text += fmt::format("  {}", to_hex0x(run.selector));
  text += fmt::format("  {} gas", run.gas_used);
  return run.transaction ? text + "  " + to_hex0x(*run.transaction) : text;
}

std::string reason(const node::RunReport& run) {
  if (const auto text = abi::error_text(run.output)) return "reverted: " + printable(*text);
  if (const auto panic = abi::panic_text(run.output)) return "reverted: " + *panic;
  if (const auto custom = abi::custom_error_text(run.output)) return "reverted: " + *custom;
  return run.message == "reverted" ? "reverted without a reason" : "failed: " + printable(run.message);
}

}  // namespace

std::string text_of(const node::RunReport& run) {
  std::string text = heading(run) + "\n";
  for (const std::string& said : run.console) {
    std::istringstream lines(said + "\n");
    for (std::string line; std::getline(lines, line);) text += fmt::format("  console.log: {}\n", printable(line));
  }
  if (!run.succeeded) text += fmt::format("  {}\n", reason(run));
  return text;
}

}  // namespace hanse::cli
