// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/pki/report_output.hpp"

#include "codec/json_writer.hpp"

namespace hanse::cli {

Answer render(const CertificateReport& report) {
  Answer answer{.exit_code = report.unconfirmed.empty() ? kDone : kFailed};
  JsonWriter json;
  json.begin_object();
  for (const auto& [key, lines] : {std::pair("done", &report.done),
                                   {"told", &report.told},
                                   {"next", &report.next},
                                   {"not_in_force", &report.unconfirmed}}) {
    if (lines == &report.unconfirmed && lines->empty()) continue;
    json.key(key).begin_array();
    for (const std::string& line : *lines) json.text(line);
    json.end_array();
  }
  answer.json = json.end_object().take();
  answer.text = report.text();
  return answer;
}

Result<Answer> answer_from(const Result<CertificateReport>& report) {
  return report ? Result<Answer>(render(*report)) : pass(report);
}

void append_report(const CertificateReport& report, Answer& other) {
  const Answer own = render(report);
  if (!own.text.empty() && !other.text.ends_with('\n')) other.text += '\n';
  other.text += own.text;
  other.json.back() = ',';
  other.json += own.json.substr(1);
}

}  // namespace hanse::cli
