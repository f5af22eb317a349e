// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/status.hpp"

#include <array>
#include <nlohmann/json.hpp>

#include "apps/export/model/values.hpp"
#include "codec/json_writer.hpp"

namespace hanse::exporter {
namespace {

constexpr std::array<std::string_view, 9> kPhaseNames{"unknown", "starting", "backfilling", "indexing", "following",
                                                      "waiting", "retrying", "stopped",     "failed"};

template <class Number>
std::string number_or_null(const std::optional<Number>& number) {
  return number ? fmt::to_string(*number) : "null";
}

void write_text_or_null(JsonWriter& json, const std::string& text) {
  if (text.empty()) json.null();
  else json.text(text);
}

std::optional<std::int64_t> optional_integer(const nlohmann::json& json) {
  if (!json.is_number_integer()) return std::nullopt;
  return json.get<std::int64_t>();
}

std::string optional_text(const nlohmann::json& json) { return json.is_null() ? "" : json.get<std::string>(); }

ExportStatus status_from(const nlohmann::json& json) {
  ExportStatus status;
  json.at("name").get_to(status.name);
  json.at("source").get_to(status.source);
  json.at("sink").get_to(status.sink);
  json.at("ledger").get_to(status.ledger);
  const auto* const phase = std::ranges::find(kPhaseNames, optional_text(json.at("phase")));
  if (phase != kPhaseNames.end()) status.phase = static_cast<Phase>(phase - kPhaseNames.begin());
  status.exported_block = optional_integer(json.at("exported_block"));
  status.exported_time_ms = parse_timestamp(optional_text(json.at("exported_time")));
  status.head_block = optional_integer(json.at("head_block"));
  status.lag_blocks = optional_integer(json.at("lag_blocks"));
  if (json.at("lag_seconds").is_number()) status.lag_seconds = json.at("lag_seconds").get<double>();
  status.row_count = static_cast<std::uint64_t>(optional_integer(json.at("rows")).value_or(0));
  status.error = optional_text(json.at("error"));
  return status;
}

}  // namespace

std::string_view to_text(Phase phase) { return kPhaseNames[static_cast<std::size_t>(phase)]; }

Verdict verdict_of(const ExportStatus& status) {
  Verdict verdict;
  if (status.phase == Phase::failed || status.phase == Phase::retrying) verdict.fail();
  else if (!status.error.empty() || (!status.lag_blocks && status.phase != Phase::stopped))
    verdict.omit(status.exported_block ? fmt::format("the export may lack blocks after {}", *status.exported_block)
                                       : "no block is exported");
  return verdict;
}

std::string to_json(const ExportStatus& status) {
  std::string time;
  if (status.exported_time_ms) append_timestamp(time, *status.exported_time_ms);
  JsonWriter json;
  json.begin_object().key("name").text(status.name).key("source").text(status.source).key("sink").text(status.sink);
  json.key("ledger").text(status.ledger).key("phase").text(to_text(status.phase));
  json.key("exported_block").raw(number_or_null(status.exported_block));
  write_text_or_null(json.key("exported_time"), time);
  json.key("head_block").raw(number_or_null(status.head_block));
  json.key("lag_blocks").raw(number_or_null(status.lag_blocks));
  json.key("lag_seconds").raw(number_or_null(status.lag_seconds));
  json.key("rows").number(status.row_count);
  write_text_or_null(json.key("error"), status.error);
  return json.end_object().take();
}

Result<ExportStatus> parse_status(std::string_view json) {
  try {
    return status_from(nlohmann::json::parse(json));
  } catch (const nlohmann::json::exception&) {
    return fail(Code::bad_encoding, "the response is not the status of an exporter");
  }
}

}  // namespace hanse::exporter
