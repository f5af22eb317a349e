// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Precompiled for the modules that do not depend on protocol. It includes no header of src/.
#pragma once

#include <atomic>
#include <boost/unordered/unordered_flat_map.hpp>
#include <boost/unordered/unordered_flat_set.hpp>
#include <chrono>
#include <condition_variable>
#include <filesystem>
#include <fstream>
#include <future>
#include <mutex>
#include <nlohmann/json.hpp>
#include <random>
#include <shared_mutex>
#include <thread>

extern template class nlohmann::basic_json<>;  // See shared_templates.cpp.

// Never called; see instantiate_containers().
inline std::string instantiate_json(const std::string& text) {
  nlohmann::json json = nlohmann::json::parse(text);
  json.push_back(nlohmann::json::parse(std::string_view(text), nullptr, false));
  json[text] = {{"text", text}, {"flag", true}, {"size", text.size()}, {"signed", std::int64_t{0}}, {"literal", ""}};
  json["texts"] = json.at(text).get<std::vector<std::string>>();
  for (const auto& item : json.items()) json[item.key()] = item.value().get<std::string>();
  json["sum"] = json.get<std::uint64_t>() + json.get<std::int64_t>() + json.value("flag", false);
  return json.contains("text") && json != text ? json.value("text", "") : json.dump();
}
