// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Carries out single steps of a plan. Certificates and votes are signed here, on the operator's machine.
#pragma once

#include "admin/pki/authority_files.hpp"
#include "apps/deploy/run/fleet.hpp"

namespace hanse::deploy {

class StepRunner {
 public:
  // All arguments must outlive the runner.
  StepRunner(const Deployment& deployment, const Fleet& fleet, Risks accepted = {})
      : deployment_(deployment), fleet_(fleet), accepted_(accepted) {}

  // Runs the step and returns a remark for the operator, which may be empty. It is thread-safe.
  Result<std::string> run(const Step& step, const LocalState& local);

 private:
  Result<std::string> upload(const Step& step, const LocalState& local) const;
  Result<std::string> create_authority(const Step& step, const LocalState& local) const;
  Result<std::string> replace_authority();
  Result<std::string> transfer_keys(const Step& step) const;
  Result<std::string> create_keys(const Step& step, const LocalState& local) const;
  // Issues those of the certificates that the request does not contain yet.
  Result<void> add_certificates(Connection& agent, const LocalState& local,
                                const std::vector<CertificateSpec>& certificates, InstallRequest& request);
  Result<std::string> install(const Step& step, const LocalState& local);
  Result<std::string> vote(const Step& step) const;
  Result<std::string> issue(const CertificateSpec& spec, const std::string& request);

  const Deployment& deployment_;
  const Fleet& fleet_;
  const Risks accepted_;
  std::mutex authorities_mutex_;
  std::map<std::string, admin::Authority> authorities_;  // Each is opened once, because it may ask for a password.
};

}  // namespace hanse::deploy
