// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Result<T> holds a value or an Error. Whatever a peer, a user or a disk can cause is returned as a Result; only our
// own bugs are CHECKs (check.hpp).
//
// The interface is a subset of std::expected<T, Error>. It is a class of its own because GCC 12's std::expected is not
// [[nodiscard]], and because it would compile the code that copies and destroys an Error into every caller.
#pragma once

#include <fmt/format.h>

#include <expected>
#include <functional>
#include <new>
#include <string>
#include <type_traits>
#include <utility>

#include "base/error.hpp"

namespace hanse {

template <class T>
class Result;

namespace result_detail {

[[gnu::cold]] void construct(Error* at, const Error& error);
[[gnu::cold]] void construct(Error* at, Error&& error) noexcept;
[[gnu::cold]] void destroy(Error& error) noexcept;
[[gnu::cold]] std::unexpected<Error> format_failure(Code code, fmt::string_view format, fmt::format_args args);
[[gnu::cold]] std::unexpected<Error> format_failure(const Error& inner, fmt::string_view format, fmt::format_args args);
[[gnu::cold]] std::unexpected<Error> copy_failure(const Error& error);
[[noreturn]] void throw_bad_access(const Error& error);

template <class T>
inline constexpr bool kIsValue = true;
template <class T>
inline constexpr bool kIsValue<Result<T>> = false;
template <>
inline constexpr bool kIsValue<std::unexpected<Error>> = false;

struct NoValue {};

}  // namespace result_detail

template <class T>
class [[nodiscard]] Result {
  using Value = std::conditional_t<std::is_void_v<T>, result_detail::NoValue, T>;

 public:
  using value_type = T;

  Result() : value_(), has_value_(true) {}
  template <class... Args>
  explicit Result(std::in_place_t, Args&&... args) : value_(std::forward<Args>(args)...), has_value_(true) {}
  Result(const std::unexpected<Error>& failure) { result_detail::construct(&error_, failure.error()); }
  Result(std::unexpected<Error>&& failure) noexcept { result_detail::construct(&error_, std::move(failure).error()); }

  template <class U = Value>
    requires result_detail::kIsValue<std::remove_cvref_t<U>> && std::is_constructible_v<T, U>
  explicit(!std::is_convertible_v<U, T>) Result(U&& value) : value_(std::forward<U>(value)), has_value_(true) {}

  template <class U>
    requires(!std::is_same_v<T, U>) && std::is_constructible_v<T, U>
  explicit(!std::is_convertible_v<U, T>) Result(const Result<U>& other) {
    construct_from(other);
  }
  template <class U>
    requires(!std::is_same_v<T, U>) && std::is_constructible_v<T, U>
  explicit(!std::is_convertible_v<U, T>) Result(Result<U>&& other) {
    construct_from(std::move(other));
  }

  Result(const Result& other) { construct_from(other); }
  Result(Result&& other) noexcept { construct_from(std::move(other)); }
  ~Result() { destroy(); }

  // Takes its argument by value, so the new content may be computed from the old.
  Result& operator=(Result other) noexcept {
    destroy();
    construct_from(std::move(other));
    return *this;
  }

  bool has_value() const { return has_value_; }
  explicit operator bool() const { return has_value_; }

  // These require a value.
  Value& operator*() & { return value_; }
  const Value& operator*() const& { return value_; }
  Value&& operator*() && { return std::move(value_); }
  Value* operator->() { return &value_; }
  const Value* operator->() const { return &value_; }

  // These require an error.
  Error& error() & { return error_; }
  const Error& error() const& { return error_; }
  Error&& error() && { return std::move(error_); }

  // These throw std::logic_error with the error's text if there is no value.
  Value& value() & {
    require_value();
    return value_;
  }
  const Value& value() const& {
    require_value();
    return value_;
  }
  Value&& value() && { return std::move(value()); }

  template <class U>
  Value value_or(U&& fallback) const& {
    return has_value_ ? value_ : static_cast<Value>(std::forward<U>(fallback));
  }
  template <class U>
  Value value_or(U&& fallback) && {
    return has_value_ ? std::move(value_) : static_cast<Value>(std::forward<U>(fallback));
  }

  // An error equals no value.
  template <class U>
    requires result_detail::kIsValue<U>
  bool operator==(const U& other) const {
    return has_value_ && std::equal_to<>()(value_, other);
  }

 private:
  template <class Other>
  void construct_from(Other&& other) {
    has_value_ = other.has_value();
    if (has_value_) new (&value_) Value(*std::forward<Other>(other));
    else result_detail::construct(&error_, std::forward<Other>(other).error());
  }

  void destroy() {
    // NOLINTNEXTLINE(clang-analyzer-core.uninitialized.Branch): the analyser misreads a TRY inside a TRY.
    if (has_value_) value_.~Value();
    else result_detail::destroy(error_);
  }

  void require_value() const {
    if (!has_value_) result_detail::throw_bad_access(error_);
  }

  union {
    Value value_;
    Error error_;
  };
  bool has_value_ = false;
};

// Creates an error with a formatted message.
template <class... Args>
std::unexpected<Error> fail(Code code, fmt::format_string<Args...> text, Args&&... args) {
  return result_detail::format_failure(code, text, fmt::make_format_args(args...));
}

// Creates an error with a new message, and with the code, cause and fields of `inner`.
template <class... Args>
std::unexpected<Error> fail(const Error& inner, fmt::format_string<Args...> text, Args&&... args) {
  return result_detail::format_failure(inner, text, fmt::make_format_args(args...));
}

// Creates a refusal that the operator can override. The message should say "add --accept RISK", and when that is safe.
template <class... Args>
std::unexpected<Error> fail(Risk risk, fmt::format_string<Args...> text, Args&&... args) {
  return result_detail::format_failure({.code = Code::refused, .risks = {risk}}, text, fmt::make_format_args(args...));
}

// Returns the error of a failed result, as a failure of any other type. TRY is shorter where it fits.
template <class T>
std::unexpected<Error> pass(const Result<T>& result) {
  return result_detail::copy_failure(result.error());
}

}  // namespace hanse

// Evaluates to the value of a Result, or returns its error from the enclosing function:
//   const auto config = TRY(load_config(path));
//   TRY(save_config(config));
// The value is a temporary: do not bind a view to it. A lambda that uses TRY must declare its return type.
#define TRY(...)                                       \
  ({                                                   \
    auto try_result = (__VA_ARGS__);                   \
    if (!try_result) return ::hanse::pass(try_result); \
    *std::move(try_result);                            \
  })
