// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: reads and writes the vectors in tests/confidential, which the JavaScript verifier reads too.
#pragma once

#include <fstream>
#include <nlohmann/json.hpp>

#include "base/hex.hpp"
#include "computing/confidential/claim.hpp"
#include "testing/source_dir.hpp"

namespace hanse::confidential {

struct TestVector {
  std::string name;
  Claim claim;
  bool is_valid = false;
};

// The names that the contract's interface uses, in the order of Operation.
struct FunctionNames {
  const char *function, *key, *payload;
};
inline constexpr FunctionNames kFunctionNames[] = {{"verifyKey", "key", "proof"},
                                                   {"verifyTransfer", "senderKey", "payload"},
                                                   {"verifyWithdrawal", "ownerKey", "payload"},
                                                   {"verifyDisclosure", "key", "proof"}};

inline std::string vectors_path(const std::string& file) {
  return std::string(kSourceDir) + "/tests/confidential/" + file;
}

inline std::vector<TestVector> read_vectors(const std::string& file) {
  std::vector<TestVector> vectors;
  for (const nlohmann::json& entry : nlohmann::json::parse(std::ifstream(vectors_path(file)))) {
    const auto argument = [&](const char* name, const char* fallback = "") {
      return from_hex(entry.at("arguments").value(name, std::string(fallback))).value();
    };
    const auto point = [&](const char* name) {
      Bytes bytes = argument(name);
      bytes.resize(Point::kSize);
      return Point::of(bytes);
    };
    for (std::size_t index = 0; index < std::size(kFunctionNames); ++index) {
      const FunctionNames& names = kFunctionNames[index];
      if (entry.at("function").get<std::string>() != names.function) continue;
      const Claim claim{.operation = static_cast<Operation>(index),
                        .domain = fixed_from_hex<Hash::kSize>(entry.at("domain").get<std::string>()).value(),
                        .key = point(names.key),
                        .recipient = point("recipientKey"),
                        .auditor = point("auditorKey"),
                        .reader = static_cast<Reader>(argument("reader", "00").at(0)),
                        .buckets = argument("buckets"),
                        .amount = read_be<std::uint64_t>(argument("amount", "0000000000000000").data()),
                        .context = argument("context"),
                        .payload = argument(names.payload)};
      vectors.push_back({entry.at("name").get<std::string>(), claim, entry.at("valid").get<bool>()});
    }
  }
  return vectors;
}

inline void write_vectors(const std::string& file, std::span<const TestVector> vectors) {
  using enum Operation;
  nlohmann::json entries = nlohmann::json::array();
  for (const auto& [name, claim, is_valid] : vectors) {
    const Operation operation = claim.operation;
    const FunctionNames& names = kFunctionNames[std::to_underlying(operation)];
    nlohmann::json arguments;
    arguments[names.key] = to_hex0x(claim.key);
    if (operation == transfer) arguments["recipientKey"] = to_hex0x(claim.recipient);
    if (operation == transfer || operation == withdrawal) arguments["auditorKey"] = to_hex0x(claim.auditor);
    if (operation == disclosure) arguments["reader"] = fmt::format("0x{:02x}", std::to_underlying(claim.reader));
    if (operation != key) arguments["buckets"] = to_hex0x(claim.buckets);
    if (operation == withdrawal || operation == disclosure)
      arguments["amount"] = fmt::format("0x{:016x}", claim.amount);
    arguments["context"] = to_hex0x(claim.context);
    arguments[names.payload] = to_hex0x(claim.payload);
    entries.push_back({{"name", name},
                       {"function", names.function},
                       {"domain", to_hex0x(claim.domain)},
                       {"arguments", arguments},
                       {"valid", is_valid}});
  }
  std::ofstream(vectors_path(file)) << entries.dump(2) << '\n';
}

}  // namespace hanse::confidential
