// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The JSON form of a verdict, which commands and the console's API share.
#pragma once

#include "base/verdict.hpp"
#include "codec/json_writer.hpp"

namespace hanse {

// Adds the members `verdict` and `unchecked` to the open object.
inline JsonWriter& write_verdict(JsonWriter& json, const Verdict& verdict) {
  json.key("verdict").text(verdict.name()).key("unchecked").begin_array();
  for (const std::string& what : verdict.unchecked()) json.text(what);
  return json.end_array();
}

}  // namespace hanse
