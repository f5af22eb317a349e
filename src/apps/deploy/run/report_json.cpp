// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/run/report_json.hpp"

#include "codec/json_writer.hpp"

namespace hanse::deploy {
namespace {

void write_texts(JsonWriter& json, std::string_view key, const auto& texts) {
  json.key(key).begin_array();
  for (const std::string& text : texts) json.text(text);
  json.end_array();
}

void write_step(JsonWriter& json, const Step& step) {
  json.begin_object().key("action").text(name_of(step.action)).key("host").text(step.host);
  json.key("process").text(step.process).key("summary").text(step.summary);
  write_texts(json, "details", step.details);
  json.key("obstacle").text(step.obstacle).key("refused").boolean(step.is_refused).key("risks").begin_array();
  for (const std::string_view name : step.risks.names()) json.text(name);
  json.end_array().end_object();
}

void write_node_view(JsonWriter& json, const std::string& id, const GroupState& group) {
  const char* role = group.sealers.contains(group.node_id)     ? "sealer"
                     : group.observers.contains(group.node_id) ? "observer"
                                                               : "none";
  json.begin_object().key("id").text(id).key("node_id").text(group.node_id).key("error").text(group.error);
  if (group.error.empty()) {
    json.key("block").number(group.block).key("role").text(role).key("leads").boolean(group.leads);
    write_texts(json, "connected", group.answering);
  }
  json.end_object();
}

void write_process(JsonWriter& json, const ProcessStatus& process) {
  json.begin_object().key("name").text(process.name).key("kind").text(process.kind).key("host").text(process.host);
  json.key("node").text(process.node).key("state").text(process.state).key("version").text(process.version);
  write_texts(json, "p2p_addresses", process.p2p_addresses);
  write_texts(json, "problems", process.problems);
  json.key("groups").begin_array();
  for (const auto& [id, group] : process.groups) write_node_view(json, id, group);
  json.end_array().end_object();
}

void write_group(JsonWriter& json, const GroupStatus& group) {
  json.begin_object().key("id").text(group.id).key("block").number(group.block);
  json.key("sealers").number(std::uint64_t{group.sealers});
  json.key("available_sealers").number(std::uint64_t{group.available_sealers});
  json.key("may_fail").number(std::uint64_t{group.may_fail}).key("open_proposals").begin_array();
  for (const ProposalState& proposal : group.open_proposals) {
    json.begin_object().key("id").number(proposal.id).key("text").text(proposal.text);
    write_texts(json, "voters", proposal.voters);
    json.end_object();
  }
  json.end_array().end_object();
}

}  // namespace

std::string json_of(const Plan& plan) {
  JsonWriter json;
  json.begin_object().key("digest").text(plan.digest).key("steps").begin_array();
  for (const Step& step : plan.steps) write_step(json, step);
  json.end_array();
  write_texts(json, "errors", plan.errors);
  write_texts(json, "unknown", plan.unknown);
  write_texts(json, "unhealthy", plan.unhealthy);
  write_texts(json, "waiting", plan.waiting);
  write_texts(json, "drift", plan.drift);
  write_texts(json, "mismatches", plan.mismatches);
  write_texts(json, "warnings", plan.warnings);
  write_texts(json, "notes", plan.notes);
  return json.end_object().take();
}

std::string json_of(const Progress& progress) {
  constexpr std::array<std::string_view, 3> kStates{"started", "done", "failed"};
  JsonWriter json;
  json.begin_object().key("state").text(kStates.at(std::to_underlying(progress.state))).key("host").text(progress.host);
  json.key("process").text(progress.process).key("summary").text(progress.summary).key("remark").text(progress.remark);
  return json.key("duration_ms").number(progress.duration_ms).end_object().take();
}

std::string json_of(const ApplyResult& result) {
  constexpr std::array<std::string_view, 3> kOutcomes{"done", "waiting", "failed"};
  JsonWriter json;
  json.begin_object().key("outcome").text(kOutcomes.at(std::to_underlying(result.outcome))).key("steps").begin_array();
  for (const Progress& step : result.steps) json.raw(json_of(step));
  return json.end_array().key("remaining").raw(json_of(result.remaining)).end_object().take();
}

std::string json_of(const Status& status) {
  JsonWriter json;
  json.begin_object().key("organisation").text(status.organisation).key("clean").boolean(status.verdict().has_passed());
  json.key("processes").begin_array();
  for (const ProcessStatus& process : status.processes) write_process(json, process);
  json.end_array().key("groups").begin_array();
  for (const GroupStatus& group : status.groups) write_group(json, group);
  json.end_array().key("node_names").begin_object();
  for (const auto& [id, name] : status.node_names) json.key(id).text(name);
  return json.end_object().key("plan").raw(json_of(status.plan)).end_object().take();
}

}  // namespace hanse::deploy
