// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The cases of one file of state tests, each run as the product runs a transaction: vm::Evm on a state::Journal, whose
// diff is applied to the state.
#pragma once

#include <filesystem>
#include <optional>
#include <regex>

#include "base/bytes.hpp"

namespace hanse::official {

struct Selection {
  std::optional<std::regex> name;
  std::string name_part, fork;
  std::optional<std::size_t> index;  // among the choices of data, gas limit and value of a fork
  bool is_traced = false;            // on the standard error
};

struct Verdict {
  std::string name, fork;
  std::size_t index = 0;
  std::optional<Hash> state_root;
  std::string error;  // empty: passed
};

struct FileReport {
  std::vector<Verdict> verdicts;
  std::map<std::string, std::size_t> left_out;  // cases, by reason
};

FileReport run_file(const std::filesystem::path& path, const Selection& selection);

}  // namespace hanse::official
