// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/enrolment/approved_chain.hpp"

#include <algorithm>
#include <filesystem>

#include "admin/layout/trust_bundle.hpp"
#include "crypto/x509/x509_revocation.hpp"
#include "keys/pem_file.hpp"
#include "net/address.hpp"
#include "net/client/server_url.hpp"
#include "os/files.hpp"
#include "protocol/chain_name.hpp"

namespace hanse::admin {
namespace {

bool is_loopback_address(const std::string& address) {
  const auto parsed = net::parse_host_port(address);
  return parsed && net::is_loopback_host(parsed->host);
}

Result<Invitation> create_approved_chain(const ChainChoice& choice, std::vector<SavedRequest> nodes) {
  ChainPlan plan = choice.plan;
  plan.governed = !choice.open && !plan.fund_test_accounts;
  plan.chain_id = nodes.front().request.chain_id;
  for (const RequestedGroup& group : nodes.front().request.groups) plan.groups.push_back({group.id, group.suite});
  // A pattern such as *.request also matches the organisation's own nodes.
  auto members = TRY(load_requests(choice.member_files));
  for (SavedRequest& member : members)
    if (std::ranges::count(nodes, member.request, &SavedRequest::request) == 0) nodes.push_back(std::move(member));
  auto assembly = TRY(assemble(std::move(plan), std::move(nodes)));
  return std::move(assembly.chain);
}

Result<Invitation> load_invited_chain(const std::string& file, const NodeRequest& node) {
  const auto saved = TRY(read_small_file(file));
  auto chain = TRY(read_invitation(saved, file));
  // A chain from `hanse chain new` lists loopback addresses, which lead nowhere from another machine.
  if (!is_loopback_address(node.address)) std::erase_if(chain.peers, is_loopback_address);
  return chain;
}

Result<Invitation> merge_chains(Invitation current, const Invitation& next) {
  for (const Genesis& genesis : next.groups) {
    const std::string& id = genesis.config.group_id;
    const auto same = std::ranges::find(current.groups, id, [](const Genesis& one) { return one.config.group_id; });
    if (same == current.groups.end()) {
      current.groups.push_back(genesis);
    } else if (same->to_text() != genesis.to_text()) {
      return fail(Error{.code = Code::wrong_genesis, .risks = {Risk::overwrite}},
                  "the nodes are already approved for a different genesis of group {} ({}). To keep that chain, omit "
                  "--create and --join. To replace it before any node has started, add --accept overwrite",
                  id, spoken_digest(*same));
    }
  }
  std::ranges::sort(current.groups, {}, [](const Genesis& one) { return one.config.group_id; });
  current.authorities = TRY(add_authority(current.authorities, next.authorities));
  current.revocation_lists = TRY(x509::merge_revocation_lists(current.revocation_lists, next.revocation_lists));
  for (const std::string& address : next.peers) add_peer(current, address);
  return current;
}

Result<void> trust_certificates(const std::string& file, const std::string& pem, Invitation& chain) {
  const auto certificates = x509::parse_certificates(pem);
  if (!certificates || !std::ranges::all_of(*certificates, &x509::Certificate::authority))
    return fail(Code::bad_certificate, "{} is not a node request, a CA certificate or a revocation list", file);
  chain.authorities = TRY(add_authority(chain.authorities, pem));
  return {};
}

Result<void> trust_revocations(const std::string& file, const std::string& pem, Invitation& chain) {
  const auto lists = x509::keep_lists_of(chain.authorities, pem);
  if (!lists || lists->empty())
    return fail(Code::bad_certificate, "{} contains no revocation list signed by a trusted CA", file);
  chain.revocation_lists = TRY(x509::merge_revocation_lists(chain.revocation_lists, *lists));
  return {};
}

}  // namespace

Result<std::optional<Invitation>> choose_chain(const ChainChoice& choice, const std::vector<SavedRequest>& nodes,
                                               std::optional<Invitation> current) {
  if (!choice.creates && choice.invitation_file.empty()) return current;
  auto chain = choice.creates ? create_approved_chain(choice, nodes)
                              : load_invited_chain(choice.invitation_file, nodes.front().request);
  if (chain && current && !choice.accepted.has(Risk::overwrite)) chain = merge_chains(std::move(*current), *chain);
  if (!chain) return pass(chain);
  return std::optional(std::move(*chain));
}

Result<void> check_node_fits(const NodeRequest& node, const Invitation& chain) {
  for (const RequestedGroup& group : node.groups) {
    const auto fits = [&](const Genesis& one) {
      return chain_name_of(one.config.chain_id) == node.chain_id && one.config.group_id == group.id &&
             one.config.suite == group.suite;
    };
    if (std::ranges::none_of(chain.groups, fits))
      return fail(Code::bad_config,
                  "{} enrolled for group {} of chain {}, but the approved chain has no such group with the same crypto "
                  "suite",
                  node.node, group.id, node.chain_id);
  }
  return {};
}

void add_peer(Invitation& chain, const std::string& address) {
  if (std::ranges::count(chain.peers, address) == 0) chain.peers.push_back(address);
}

Result<void> trust_in_chain(const std::string& folder, const std::string& file, Invitation& chain,
                            CertificateChange& change) {
  const auto text = TRY(read_pem_file(file));
  if (text.contains("BEGIN X509 CRL")) return trust_revocations(file, text, chain);
  if (!text.contains("[request]")) return trust_certificates(file, text, chain);
  const auto request = TRY(read_request(text, file));
  if (const std::string id = chain_name_of(chain.groups.front().config.chain_id); request.chain_id != id)
    return fail(Code::bad_config, "{} is for chain {}, not {}", file, request.chain_id, id);
  chain.authorities = TRY(add_authority(chain.authorities, request.authority));
  add_peer(chain, request.address);
  change.write(request_file_in(folder, request), text, kPublicMode);
  return {};
}

Result<void> distrust_in_chain(const std::string& folder, const std::string& name, Invitation& chain) {
  std::string kept;
  bool is_found = false;
  for (const std::string& pem : split_certificates(chain.authorities)) {
    const auto authority = TRY(x509::parse_certificate(pem));
    if (authority.name == name || organisation_of(authority.name) == name) is_found = true;
    else kept += pem;
  }
  if (!is_found) return fail(Code::not_found, "the nodes trust no organisation or CA named \"{}\"", name);
  chain.authorities = std::move(kept);
  std::error_code failed;
  for (const auto& entry : std::filesystem::directory_iterator(folder, failed)) {
    if (entry.path().extension() != ".request") continue;
    const auto saved = load_requests({entry.path().string()});
    if (saved && saved->front().request.organisation == name) std::erase(chain.peers, saved->front().request.address);
  }
  return {};
}

std::string request_file_in(const std::string& folder, const NodeRequest& node) {
  return fmt::format("{}/{}-{}.request", folder, node.organisation, node.node);
}

}  // namespace hanse::admin
