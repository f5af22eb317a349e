// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/result.hpp"

#include <memory>
#include <stdexcept>

namespace hanse::result_detail {

void construct(Error* at, const Error& error) { std::construct_at(at, error); }
void construct(Error* at, Error&& error) noexcept { std::construct_at(at, std::move(error)); }
void destroy(Error& error) noexcept { std::destroy_at(&error); }

std::unexpected<Error> format_failure(Code code, fmt::string_view format, fmt::format_args args) {
  return std::unexpected<Error>(Error{code, fmt::vformat(format, args)});
}

std::unexpected<Error> format_failure(const Error& inner, fmt::string_view format, fmt::format_args args) {
  return std::unexpected(inner.with_text(fmt::vformat(format, args)));
}

std::unexpected<Error> copy_failure(const Error& error) { return std::unexpected<Error>(error); }

void throw_bad_access(const Error& error) { throw std::logic_error(error.text); }

}  // namespace hanse::result_detail
