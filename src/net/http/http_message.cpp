// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/http/http_message.hpp"

#include <algorithm>

#include "base/text_encoding.hpp"

namespace hanse::net {

bool equal_ignoring_case(std::string_view a, std::string_view b) {
  const auto lower = [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c + ('a' - 'A')) : c; };
  return std::ranges::equal(a, b, {}, lower, lower);
}

std::string_view HttpRequest::field(std::string_view name) const {
  for (const HttpField& field : fields)
    if (equal_ignoring_case(field.name, name)) return field.value;
  return {};
}

std::string_view HttpRequest::bearer_token() const {
  constexpr std::string_view kScheme = "Bearer ";
  const std::string_view value = field("Authorization");
  return equal_ignoring_case(value.substr(0, kScheme.size()), kScheme) ? trimmed(value.substr(kScheme.size())) : "";
}

std::string_view reason_phrase(int status) {
  switch (status) {
    case 200: return "OK";
    case 201:
      return "Created";
    case 202: return "Accepted";
    case 204: return "No Content";
    case 304: return "Not Modified";
    case 400: return "Bad Request";
    case 401: return "Unauthorized";
    case 403: return "Forbidden";
    case 404: return "Not Found";
    case 405: return "Method Not Allowed";
    case 408: return "Request Timeout";
    case 409:
      return "Conflict";
    case 413: return "Content Too Large";
    case 415: return "Unsupported Media Type";
    case 429: return "Too Many Requests";
    case 431: return "Request Header Fields Too Large";
    case 500: return "Internal Server Error";
    case 501: return "Not Implemented";
    case 503: return "Service Unavailable";
    default: return "Status";
  }
}

}  // namespace hanse::net
