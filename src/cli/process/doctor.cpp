// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/process/doctor.hpp"

#include <algorithm>

#include "admin/doctor/doctor_production.hpp"
#include "base/display/name_list.hpp"
#include "cli/parser/skip_option.hpp"
#include "codec/json_writer.hpp"
#include "services/signer/signer_directory.hpp"

namespace hanse::cli {
namespace {

struct DoctorOptions {
  std::string folder;
  bool is_for_production = false;
  std::vector<std::string> skipped;
};

bool has_error(const Examined& node) { return std::ranges::any_of(node.findings, &Finding::stops); }

void write_node(JsonWriter& json, const Examined& node) {
  json.begin_object().key("name").text(node.name).key("runs").boolean(node.runs).key("findings").begin_array();
  for (const Finding& one : node.findings) {
    json.begin_object().key("severity").text(one.stops ? "error" : "warning").key("subject").text(one.subject);
    json.key("text").text(one.text).key("fix").text(one.fix).key("runbook").text(one.runbook).end_object();
  }
  json.end_array().key("notes").begin_array();
  for (const std::string& note : node.notes) json.text(note);
  json.end_array().end_object();
}

// Names the nodes whose `list` contains `what`. Returns "" unless `node` is the first, so that it is printed once.
template <class What>
std::string nodes_sharing(const What& what, std::vector<What> Examined::* list, const std::vector<Examined>& nodes,
                          const Examined& node) {
  std::vector<std::string> names;
  for (const Examined& one : nodes)
    if (std::ranges::count(one.*list, what) > 0) names.push_back(one.name);
  return names.front() == node.name ? some_of(names) : "";
}

std::string state_of(const Examined& node) {
  if (node.runs) return node.unchecked.empty() ? "no problems found" : "not fully checked";
  return has_error(node) ? "not running" : "not running; nothing prevents it from starting";
}

Examined diagnose_signer(const std::string& folder) {
  const signer::SignerDiagnosis diagnosis = signer::examine_signer(folder);
  Examined examined{.name = "signer", .runs = diagnosis.is_running, .unchecked = diagnosis.unchecked};
  for (const auto& [subject, text, fix] : diagnosis.problems)
    examined.findings.push_back({true, subject, text, fix, "docs/develop/signer.md"});
  return examined;
}

}  // namespace

Answer render_diagnosis(const std::vector<Examined>& nodes) {
  Answer answer{.verdict = verdict_of(nodes)};
  JsonWriter json;
  json.begin_object().key("nodes").begin_array();
  for (const Examined& node : nodes) {
    write_node(json, node);
    for (const Finding& one : node.findings) {
      const std::string names = nodes_sharing(one, &Examined::findings, nodes, node);
      if (names.empty()) continue;
      add_advice(
          answer.text,
          fmt::format("{}  {:<7}  {}: {}\n", names, one.stops ? "error" : "warning", one.subject, one.text),
          fmt::format("{0:>{1}}fix: {2}\n{0:>{1}}runbook: {3}\n", "", node.name.size() + 11, one.fix, one.runbook));
    }
    if (node.findings.empty() || !node.runs) answer.text += fmt::format("{}  {}\n", node.name, state_of(node));
    for (const std::string& note : node.notes) {
      const std::string names = nodes_sharing(note, &Examined::notes, nodes, node);
      if (!names.empty()) answer.text += fmt::format("{}  note     {}\n", names, note);
    }
  }
  answer.json = json.end_array().end_object().take();
  return answer;
}

void add_doctor(Commands& commands) {
  const auto options = std::make_shared<DoctorOptions>();
  const auto action = [options](Format) -> Result<Answer> {
    if (signer::is_signer_directory(options->folder)) return render_diagnosis({diagnose_signer(options->folder)});
    return render_with(render_diagnosis, options->is_for_production
                                             ? examine_for_production(options->folder, options->skipped)
                                             : examine_folder(options->folder, options->skipped));
  };
  Command& app = commands.add(commands.root(), "doctor",
                              "diagnose problems and suggest fixes; exit with status 0 if no problems are found",
                              "hanse doctor /tmp/chain", action);
  app.add_option("DIR", options->folder, "chain, node, service or signer directory")->required();
  app.add_flag("--production", options->is_for_production,
               "also check the items of docs/operate/going-live.md, and fail on any warning");
  std::vector<std::string> names = production_check_names();
  names.insert(names.begin(), kHealthCheck);
  add_skip_option(app, options->skipped, names);
}

}  // namespace hanse::cli
