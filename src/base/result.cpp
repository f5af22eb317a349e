// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/result.hpp"

#include <memory>
#include <stdexcept>

#include "base/released_wording.hpp"

namespace hanse::result_detail {

void construct(Error* at, const Error& error) { std::construct_at(at, error); }
void construct(Error* at, Error&& error) noexcept { std::construct_at(at, std::move(error)); }
void destroy(Error& error) noexcept { std::destroy_at(&error); }

std::unexpected<Error> format_failure(Code code, fmt::string_view format, fmt::format_args args) {
  return format_failure(Error{code, {}}, format, args);
}

std::unexpected<Error> format_failure(const Error& inner, fmt::string_view format, fmt::format_args args) {
  Error error = inner.with_text(fmt::vformat(format, args));
  const std::string_view current(format.data(), format.size());
  const std::string_view released = released_wording(current);
  if (released != current) error.released_text = fmt::vformat(released, args);
  return std::unexpected(std::move(error));
}

std::unexpected<Error> copy_failure(const Error& error) { return std::unexpected<Error>(error); }

void throw_bad_access(const Error& error) { throw std::logic_error(error.text); }

}  // namespace hanse::result_detail
