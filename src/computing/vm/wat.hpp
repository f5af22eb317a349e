// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: compiles the WebAssembly text format with wat2wasm, from Debian's package wabt.
#pragma once

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "base/bytes.hpp"
#include "os/process.hpp"

namespace hanse::vm {

// Returns nothing if wat2wasm is not installed. A syntax error fails the test. The module is not validated.
inline std::optional<Bytes> compile_wat(std::string_view text) {
  const std::string path = fmt::format("{}hanse-{}.wat", testing::TempDir(), gettid());
  std::ofstream(path) << text;
  const auto result = run_program({.argv = {"wat2wasm", "--enable-all", "--no-check", "--output=-", path}}, {});
  std::filesystem::remove(path);
  if (!result) {
    EXPECT_EQ(result.error().code, Code::not_found) << result.error().text;
    return std::nullopt;
  }
  EXPECT_TRUE(result->succeeded) << result->errors;
  return to_bytes(result->output);
}

}  // namespace hanse::vm
