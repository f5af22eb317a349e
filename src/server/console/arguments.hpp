// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The named arguments of a method. They are validated against the method's fields before its handler runs. Query
// strings and the command line supply every value as text, which is converted to the field's kind.
#pragma once

#include <span>

#include "server/console/json.hpp"

namespace hanse::console {

enum class Kind : std::uint8_t {
  name,    // one line of up to 200 bytes, without surrounding whitespace
  text,    // up to 4 MiB, verbatim
  secret,  // up to 4,000 bytes; never written to the audit trail
  choice,  // one of Field::choices, case-insensitive
  number,  // an integer from 0 to 2^53
  count,   // a number that gives a page size
  decimal,
  flag,
  address,
  hash,
  data,  // hex
  list,  // of JSON values
};

struct Field {
  std::string_view name;
  Kind kind = Kind::name;
  bool required = true;
  std::string_view choices = {};  // separated by spaces
};

class Arguments {
 public:
  // Errors: bad_request, which names the argument that is unknown, missing or wrong.
  static Result<Arguments> check(Json given, std::span<const Field> fields);

  // Addresses, hashes and data are lower-case hex with "0x". An omitted argument reads as null, empty or zero.
  const Json& operator[](std::string_view name) const;
  bool has(std::string_view name) const { return !(*this)[name].is_null(); }
  std::string text(std::string_view name) const;
  std::int64_t number_or(std::string_view name, std::int64_t otherwise) const;
  Bytes bytes(std::string_view name) const { return from_hex(text(name)).value_or(Bytes()); }
  bool flag(std::string_view name) const { return (*this)[name] == true; }

  // Returns the arguments for the audit trail, without secrets and with long values replaced by their hashes.
  Json summary(std::span<const Field> fields) const;

 private:
  Json values_ = Json::object();
};

Json parse_query(std::string_view query);  // Parses "a=1&b=x%20y" into an object of strings.
std::vector<std::string> choices_of(const Field& field);

}  // namespace hanse::console
