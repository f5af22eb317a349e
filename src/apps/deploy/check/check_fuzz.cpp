// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/check/survey.hpp"
#include "apps/deploy/file/deployment_file.hpp"
#include "apps/deploy/file/test_files.hpp"
#include "base/fuzz_target.hpp"
#include "base/text_encoding.hpp"

namespace hanse::deploy {
namespace {

// Any facts that a host reports give a report in which each finding has a fix.
FUZZ_TARGET(deployment_facts, .per_byte = 4096, .fixed = 4u << 20) {
  const auto facts = decode<HostFacts>(as_text(input));
  if (!facts) return;

  const char* text = "[deployment]\nrelease = a.tar.gz\nsudo = no\n[host h]\n[node n]\nhost = h\n";
  const Deployment deployment = parse_deployment(text, "deploy.ini", "a", read_no_file).value();
  const HostSurvey survey{.facts = *facts,
                          .ports = decode<PortStates>(as_text(input)).value_or(PortStates()).ports,
                          .probe_failures = decode<ProbeResults>(as_text(input)).value_or(ProbeResults()).failures};
  const CheckReport report = make_check_report(deployment, {}, {{"h", survey}}, {{"h", {}}});
  for (const CheckFinding& finding : report.findings) CHECK(!finding.text.empty() && !finding.fix.empty());
  CHECK(is_utf8(json_of(report)));
}

}  // namespace
}  // namespace hanse::deploy
