// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs untrusted JavaScript with bounded memory and access to nothing but the given host functions. Its run time is not
// bounded, so use an engine only in a process that can be killed. It is not thread-safe.
#pragma once

#include <functional>
#include <memory>
#include <span>
#include <string_view>

#include "base/bytes.hpp"
#include "base/result.hpp"

struct bridge_script;

namespace hanse::javascript {

struct Value {
  enum class Kind : std::uint8_t { nothing, number, text, bytes };
  Kind kind = Kind::nothing;
  double number = 0;
  BytesView bytes;  // of a text, too; borrowed

  static Value of(double number) { return {Kind::number, number, {}}; }
  static Value of(std::string_view text) { return {Kind::text, 0, as_bytes(text)}; }
  static Value of(BytesView bytes) { return {Kind::bytes, 0, bytes}; }
};

// Runs the host function with this index. The arguments are valid until it returns, and memory that the result borrows
// must stay valid until its next call. An Error is thrown in the script.
using HostFunction = std::function<Result<Value>(std::size_t number, std::span<const Value> arguments)>;

class Engine {
 public:
  // `objects` is the source of a trusted JavaScript function. It receives an object with the host functions by name,
  // and returns an object with the functions for call(). At most three arguments are passed to the host.
  Engine(std::string_view objects, std::span<const std::string_view> names, HostFunction host, std::size_t memory_max);
  ~Engine();
  Engine(const Engine&) = delete;
  Engine& operator=(const Engine&) = delete;

  // Returns a number, a text or nothing, valid until the next call. If the script throws, fails with execution_failed,
  // giving the exception's text and its location in the source that `objects` passed to eval().
  Result<Value> call(std::string_view name);

 private:
  const HostFunction host_;
  bridge_script* const script_;
};

}  // namespace hanse::javascript
