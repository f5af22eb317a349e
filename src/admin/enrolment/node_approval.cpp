// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/enrolment/node_approval.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <map>

#include "admin/chain/node_enrolment.hpp"
#include "admin/chain/organisation.hpp"
#include "admin/enrolment/enrolment_bundle.hpp"
#include "admin/layout/approval_files.hpp"
#include "admin/layout/starter_policy.hpp"
#include "admin/layout/trust_bundle.hpp"
#include "admin/pki/web3_certificates.hpp"
#include "base/hex.hpp"
#include "base/utc_time.hpp"
#include "crypto/x509/x509_keys.hpp"
#include "crypto/x509/x509_server.hpp"
#include "node/config/paths.hpp"
#include "node/journal/change_journal.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

struct EnrolledNode {
  EnrolmentBundle bundle;
  NodeRequest request;
};

Result<std::vector<EnrolledNode>> load_enrolled_nodes(const std::string& file) {
  const auto saved = TRY(read_small_file(file));
  auto bundles = TRY(read_bundles(saved, file));
  std::vector<EnrolledNode> nodes;
  for (EnrolmentBundle& bundle : bundles) {
    auto request = TRY(read_enrolment(bundle.enrolment, file));
    nodes.push_back({std::move(bundle), std::move(request)});
  }
  return nodes;
}

bool has_other_keys(const NodeRequest& before, const NodeRequest& now) {
  return std::ranges::none_of(now.groups, [&](const RequestedGroup& group) {
    return std::ranges::count(before.groups, group.node, &RequestedGroup::node) > 0;
  });
}

// A node signs a new enrolment at each start. Its first request is kept, because the time goes into the genesis.
bool is_same_request(const NodeRequest& before, NodeRequest now) {
  now.time_ms = before.time_ms;
  now.authority = before.authority;
  return now == before;
}

// Plans the files of one approval. Nothing is written until the caller commits `change`.
class ApprovalPlan {
 public:
  ApprovalPlan(const ApprovalRequest& request, const Authority& authority)
      : request_(request), authority_(authority), files_(ApprovalFiles::of_organisation(request.folder)) {}

  Result<Approval> plan() {
    TRY(load());
    for (const std::string& name : request_.forgotten_nodes) TRY(forget(name));
    for (const std::string& file : request_.bundle_files) {
      const auto enrolled = TRY(load_enrolled_nodes(file));
      for (const EnrolledNode& node : enrolled) TRY(enrol(node));
    }
    if (nodes_.empty())
      return fail(Code::bad_config, "{} has no enrolled nodes; pass the output of `hanse node enrol`", request_.folder);
    std::vector<SavedRequest> requests;
    for (const auto& [name, node] : nodes_) {
      TRY(certify(name, node.bundle));
      requests.push_back({request_file_in(request_.folder, node.request), node.request});
    }
    chain_ = TRY(choose_chain(request_.chain, requests, chain_));
    if (chain_) TRY(update_chain(*chain_));
    else if (!request_.trusted_files.empty() || !request_.distrusted_names.empty())
      return fail(Code::bad_config, "the nodes have no chain yet; first use --create or --join");
    if (!node::path_exists(files_.policy())) change.write(files_.policy(), starter_policy(false), kSecretMode);
    report_.next.push_back(
        chain_ ? fmt::format("copy {} (it contains no private keys) to the nodes, and restart any that are running",
                             files_.folder)
               : "send the .request files to any other organisations, then repeat with --create or --join");
    return Approval{files_.folder, std::move(requests), chain_, report_};
  }

  CertificateChange change;

 private:
  std::string bundle_file(const std::string& name) const {
    return fmt::format("{}/enrolments/{}.json", request_.folder, name);
  }

  Result<void> load() {
    std::error_code none;
    for (const auto& entry : std::filesystem::directory_iterator(request_.folder + "/enrolments", none)) {
      if (entry.path().extension() != ".json") continue;
      const auto stored = TRY(load_enrolled_nodes(entry.path().string()));
      nodes_[stored.front().request.node] = stored.front();
    }
    if (!node::path_exists(files_.invitation())) return {};
    const auto saved = TRY(read_small_file(files_.invitation()));
    chain_ = TRY(read_invitation(saved, files_.invitation()));
    return {};
  }

  Result<void> forget(const std::string& name) {
    const auto found = nodes_.find(name);
    if (found == nodes_.end()) return fail(Code::not_found, "--forget {}: no node of that name is enrolled", name);
    const NodeRequest& old = found->second.request;
    for (const std::string& file : {bundle_file(name), request_file_in(request_.folder, old),
                                    files_.tls_certificate(name), files_.web3_certificate(name)})
      change.remove(file);
    if (chain_) std::erase(chain_->peers, old.address);
    for (const RequestedGroup& group : old.groups)
      report_.done.push_back(fmt::format("{}: forgot node {} of group {}, without changing the group's members", name,
                                         to_hex(group.node), group.id));
    nodes_.erase(found);
    return {};
  }

  Result<void> check_organisation(const NodeRequest& node) const {
    if (node.authority != TRY(own_certificates(authority_.certificate())))
      return fail(Code::bad_certificate,
                  "{0} enrolled with a CA certificate other than {1}; enrol the node again with that file", node.node,
                  authority_.file("ca.crt"));
    for (const RequestedGroup& group : node.groups) {
      const auto key = TRY(load_governor(request_.folder, group.suite));
      if (const Address own = address_of(group.suite, key.public_key); own != group.governor)
        return fail(Code::bad_config, "{} enrolled with governor {} for group {}, but the organisation's account is {}",
                    node.node, to_hex0x(group.governor), group.id, to_hex0x(own));
    }
    return {};
  }

  Result<void> enrol(EnrolledNode node) {
    const std::string name = node.request.node;
    const auto known = nodes_.find(name);
    if (known != nodes_.end() && is_same_request(known->second.request, node.request)) {
      node.request = known->second.request;
      node.bundle.enrolment = known->second.bundle.enrolment;
    } else {
      if (known != nodes_.end() && has_other_keys(known->second.request, node.request))
        return fail(
            Code::refused,
            "{0} is already enrolled with different consensus keys. If its keys were lost, add --forget {0}; the "
            "members must then admit it as a new node",
            name);
      TRY(check_organisation(node.request));
      auto text = TRY(approve_enrolment(request_.folder, node.bundle.enrolment, name));
      change.write(request_file_in(request_.folder, node.request), std::move(text), kPublicMode);
      if (known != nodes_.end() && chain_) std::erase(chain_->peers, known->second.request.address);
      for (const RequestedGroup& group : node.request.groups)
        report_.done.push_back(fmt::format("{}: approved node {} of group {} at {}", name, to_hex(group.node), group.id,
                                           node.request.address));
    }
    change.write(bundle_file(name), to_text(node.bundle) + "\n", kPublicMode);
    nodes_[name] = std::move(node);
    return {};
  }

  Result<void> certify(const std::string& name, const EnrolmentBundle& bundle) {
    CertificateChange unused;
    const auto hosts = TRY(complete_web3_hosts(bundle.web3_hosts, "localhost"));
    const auto tls = TRY(authority_.answer(bundle.tls_request, name, x509::Usage::node, unused));
    const auto web3 = TRY(authority_.answer_server(bundle.web3_request, web3_certificate_name(name), hosts,
                                                   kWeb3CertificateDays, unused));
    TRY(offer(name, "TLS certificate", files_.tls_certificate(name), tls));
    return offer(name, fmt::format("Web3 certificate for {}", fmt::join(hosts, ", ")), files_.web3_certificate(name),
                 web3);
  }

  // Keeps the certificate in `file` if it has the same key and hosts as `fresh`, unless it is to be renewed.
  Result<void> offer(const std::string& name, const std::string& what, const std::string& file,
                     const std::string& fresh) {
    const bool is_forgotten = std::ranges::count(request_.forgotten_nodes, name) > 0;
    const auto present = TRY(is_forgotten ? Result<std::string>("") : pem_if_present(file));
    const auto hosts = [](const std::string& pem) { return x509::hosts_of(pem).value_or(std::vector<std::string>()); };
    const bool is_revoked = !authority_.check_key_not_revoked(fresh);
    const bool fits = !present.empty() && x509::certify_same_key(present, fresh) && hosts(present) == hosts(fresh);
    if (is_revoked)
      report_.next.push_back(
          fmt::format("{}: the key of its {} is revoked; delete that key on the node, and approve "
                      "its new enrolment",
                      name, what));
    const auto kept = x509::parse_certificate(present);
    const bool is_premature = kept && kept->valid_from_s > wall_clock_ms() / 1000;
    if (is_revoked || (fits && !is_premature && !request_.renews)) {
      if (kept) issuers_[kept->issuer] = name;
      return {};
    }
    authority_.keep(fresh, change);
    change.write(file, fresh, kPublicMode);
    const auto issued = TRY(x509::parse_certificate(fresh));
    report_.done.push_back(fmt::format("{}: {}, valid until {}", name, what, date_of(issued.valid_until_s)));
    return {};
  }

  Result<void> check_trusts_own_authorities(const Invitation& chain) const {
    const auto trusted = x509::parse_certificates(chain.authorities).value_or(std::vector<x509::Certificate>());
    if (std::ranges::count(trusted, authority_.name(), &x509::Certificate::name) == 0)
      return fail(Code::refused, "cannot distrust {}: it is the organisation's own CA", authority_.name());
    for (const auto& [issuer, node] : issuers_)
      if (std::ranges::count(trusted, issuer, &x509::Certificate::name) == 0)
        return fail(Code::refused, "{} still has a certificate from {}, which would not be trusted; first use --renew",
                    node, issuer);
    return {};
  }

  Result<void> update_chain(Invitation& chain) {
    const auto own = TRY(own_certificates(authority_.certificate()));
    chain.authorities = TRY(add_authority(chain.authorities, own));
    for (const auto& [name, node] : nodes_) {
      TRY(check_node_fits(node.request, chain));
      add_peer(chain, node.request.address);
    }
    for (const std::string& file : request_.trusted_files) {
      TRY(trust_in_chain(request_.folder, file, chain, change));
      report_.done.push_back("trusted " + file);
    }
    for (const std::string& name : request_.distrusted_names) {
      TRY(distrust_in_chain(request_.folder, name, chain));
      report_.done.push_back("distrusted " + name);
    }
    TRY(check_trusts_own_authorities(chain));
    const auto revoked = TRY(pem_if_present(authority_.file("crl.pem")));
    const auto lists = TRY(x509::merge_revocation_lists(chain.revocation_lists, revoked));
    chain.revocation_lists = TRY(x509::keep_lists_of(chain.authorities, lists));
    change.write(files_.invitation(), to_text(chain), kPublicMode);
    return {};
  }

  const ApprovalRequest& request_;
  const Authority& authority_;
  ApprovalFiles files_;
  std::map<std::string, EnrolledNode> nodes_;   // by name
  std::map<std::string, std::string> issuers_;  // each CA of a certificate that is kept, and a node that has one
  std::optional<Invitation> chain_;
  CertificateReport report_;
};

}  // namespace

Result<Approval> approve_nodes(const ApprovalRequest& request) {
  if (!node::path_exists(request.folder + "/ca/ca.crt"))
    return fail(Code::io, "{} is not an organisation directory (see `hanse org new`)", request.folder);
  const auto authority = TRY(Authority::open(request.authority, request.folder));
  auto journal = TRY(node::ChangeJournal::open(request.folder, "approval"));
  ApprovalPlan plan(request, authority);
  auto approval = TRY(plan.plan());
  TRY(journal.commit("node approve", {}, plan.change.files()));
  journal.finish();
  return approval;
}

}  // namespace hanse::admin
