// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/agent/messages.hpp"
#include "apps/deploy/file/deployment_file.hpp"
#include "apps/deploy/plan/steps/authority_steps.hpp"
#include "apps/deploy/run/organisation_directory.hpp"
#include "base/fuzz_target.hpp"

namespace hanse::deploy {
namespace {

// Whatever an accepted file puts into a command line, a script or a unit needs no quoting.
FUZZ_TARGET(deployment_file, .per_byte = 4096, .fixed = 4u << 20) {
  const auto no_file = [](const std::string&) -> Result<std::string> { return fail(Code::not_found, "absent"); };
  const auto deployment = parse_deployment(as_text(input), "deploy.ini", "bank-a", no_file);
  if (!deployment) return;
  for (const Host& host : deployment->hosts) {
    CHECK(!host.ssh.starts_with('-') && !host.ssh.contains(' '));
    CHECK(host.install_directory.empty() || is_plain_path(host.install_directory));
    CHECK(host.data_directory.empty() || is_plain_path(host.data_directory));
  }
  for (const Process& process : deployment->processes)
    CHECK(is_plain_name(process.name) && deployment->find_host(process.host) != nullptr);
}

template <class Message>
void check_round_trip(std::string_view json) {
  const auto message = decode<Message>(json);
  if (!message) return;
  const std::string text = encode(*message);
  CHECK(!text.contains('\n') && encode(decode<Message>(text).value()) == text);
}

FUZZ_TARGET(deployment_message, .per_byte = 4096, .fixed = 256u << 10) {
  check_round_trip<HostState>(as_text(input));
  check_round_trip<InstallRequest>(as_text(input));
}

FUZZ_TARGET(deployment_requests, .per_byte = 512, .fixed = 256u << 10) {
  const auto requests = read_requests(as_text(input), "requests");
  CHECK(!requests || !requests->empty());
  const auto former = read_former_authorities(as_text(input), "bank-a");
  CHECK(!former || read_former_authorities(former_authority_lines(*former), "bank-a").has_value());
}

}  // namespace
}  // namespace hanse::deploy
