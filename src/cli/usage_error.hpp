// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include "cli/command.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {

// Reports a mistake in the arguments that the parser cannot detect, as the parser would. `command` is "hanse VERB".
inline Answer usage_error(std::string_view command, std::string_view mistake) {
  const std::string text = fmt::format("{}; see {} --help", mistake, command);
  print_notice(fmt::format("{}: {}", command, text));
  JsonWriter json;
  json.begin_object().key("error").begin_object();
  json.key("code").number(std::int64_t{std::to_underlying(Code::bad_request)}).key("text").text(text);
  return {"", json.end_object().end_object().take(), kUsage};
}

}  // namespace hanse::cli
