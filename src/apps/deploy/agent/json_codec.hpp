// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Derives encode() and decode() of messages.hpp from a list of fields. Include it only from source files that do
// nothing else, because it is slow to compile.
#pragma once

// The macro keeps these sources out of the unity units of their callers (tools/together.py). In a shared unit, the
// templates below would be instantiated for messages whose fields are listed elsewhere.
#ifndef DEPLOY_JSON_CODEC
#error "define DEPLOY_JSON_CODEC above the first include of this source"
#endif

#include <nlohmann/json.hpp>

#include "apps/deploy/agent/messages.hpp"

namespace hanse::deploy {

template <class Message>
std::string encode(const Message& message) {
  return nlohmann::json(message).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

template <class Message>
Result<Message> decode(std::string_view json) {
  try {
    return nlohmann::json::parse(json).get<Message>();
  } catch (const nlohmann::json::exception& error) {
    return fail(Code::bad_encoding, "invalid message: {}", error.what());
  }
}

}  // namespace hanse::deploy

// For a struct that appears only inside others.
#define DEPLOY_FIELDS(Type, ...) NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Type, __VA_ARGS__)

#define DEPLOY_MESSAGE(Type, ...)           \
  DEPLOY_FIELDS(Type, __VA_ARGS__)          \
  template std::string encode(const Type&); \
  template Result<Type> decode<Type>(std::string_view);
