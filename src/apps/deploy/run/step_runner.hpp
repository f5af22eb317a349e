// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Carries out single steps of a plan. Certificates and votes are signed here, on the operator's machine.
#pragma once

#include "admin/pki/authority_files.hpp"
#include "apps/deploy/run/fleet.hpp"

namespace hanse::deploy {

// Returns the node's key in a group, encrypted for the recipient's certificate.
using SealKey = std::function<Result<std::string>(const std::string& group, const std::string& recipient)>;
// Does that with the key on the sender's host.
Result<std::string> seal_key_of(const Fleet& fleet, const Process& sender, const std::string& group,
                                const std::string& recipient);
// Stores the keys with these IDs, by group, in the receiver's directory. A key that is in a device is only linked.
Result<void> deliver_keys(const Deployment& deployment, Connection& agent, const Process& receiver,
                          const std::map<std::string, std::string>& node_ids, const SealKey& seal);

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
  Result<admin::Authority*> open_authority(const std::string& directory);  // The caller holds `authorities_mutex_`.
  Result<std::string> revoke(const Step& step);
  // Errors: bad_key (the key belongs to a revoked certificate), and those of the CA.
  Result<std::string> issue(const CertificateSpec& spec, const std::string& request);

  const Deployment& deployment_;
  const Fleet& fleet_;
  const Risks accepted_;
  std::mutex authorities_mutex_;
  std::map<std::string, admin::Authority> authorities_;  // Each is opened once, because it may ask for a password.
};

}  // namespace hanse::deploy
