// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The arguments of a method, by name. They are checked against its row before its handler runs, so a handler only reads
// them. A query and the command line give every value as text, which is taken for what the row says it is.
#pragma once

#include <span>

#include "management/console/json.hpp"

namespace hanse::console {

enum class Kind : std::uint8_t {
  name,    // one line of up to 200 bytes, without blanks around it
  text,    // up to 4 MiB, as it is
  secret,  // up to 2,000 bytes; never written to the audit trail
  choice,  // one of Field::choices, in any case
  number,  // a whole one from 0 to 2^53
  count,   // such a number, of the items of a page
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
  std::string_view choices = {};  // separated by blanks
};

class Arguments {
 public:
  // Errors: bad_request, which names the argument that is unknown, missing or wrong.
  static Result<Arguments> check(Json given, std::span<const Field> fields);

  // Addresses, hashes and data are "0x" and lower case. What was left out is null, empty or zero.
  const Json& operator[](std::string_view name) const;
  bool has(std::string_view name) const { return !(*this)[name].is_null(); }
  std::string text(std::string_view name) const;
  std::int64_t number_or(std::string_view name, std::int64_t otherwise) const;
  Bytes bytes(std::string_view name) const { return from_hex(text(name)).value_or(Bytes()); }
  bool flag(std::string_view name) const { return (*this)[name] == true; }

  // For the audit trail: without secrets, and with the hash of what is long.
  Json summary(std::span<const Field> fields) const;

 private:
  Json values_ = Json::object();
};

Json parse_query(std::string_view query);  // "a=1&b=x%20y", as an object of texts
std::vector<std::string> choices_of(const Field& field);

}  // namespace hanse::console
