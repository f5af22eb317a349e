// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/chain/node_enrolment.hpp"

#include <algorithm>

#include "admin/chain/organisation.hpp"
#include "admin/layout/trust_bundle.hpp"
#include "admin/pki/certificate_files.hpp"
#include "crypto/x509/x509.hpp"
#include "keys/key_file.hpp"
#include "keys/pem_file.hpp"
#include "node/config/paths.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

Result<std::string> load_own_certificates(const std::string& folder) {
  const auto chain = TRY(read_text_file(folder + "/ca/ca.crt"));
  return own_certificates(chain);
}

Result<void> create_key_file(const std::string& file, std::string key) {
  CertificateChange change;
  change.write(file, std::move(key), kSecretMode);
  return change.apply({});
}

Result<KeyPair> load_or_create_consensus_key(const std::string& node_folder, const RequestedGroup& group) {
  const node::GroupFolder files = node::group_in(group.id, node_folder + "/groups/" + group.id);
  if (!node::path_exists(files.key_file)) {
    if (node::path_exists(files.data_folder))
      return fail(Code::refused, "{} is missing, but the group has data; restore the key from a backup",
                  files.key_file);
    TRY(create_key_file(files.key_file, to_pem(KeyPair::generate(group.suite))));
  }
  auto key = TRY(load_key_file(files.key_file));
  if (key.suite != group.suite)
    return fail(Code::bad_key, "{} uses a different crypto suite from group {}", files.key_file, group.id);
  return key;
}

}  // namespace

Result<NodeRequest> draft_request(const std::string& folder, const ChainPlan& plan) {
  NodeRequest draft{.chain_id = plan.chain_id};
  draft.authority = TRY(load_own_certificates(folder));
  draft.organisation = organisation_of(TRY(x509::parse_certificate(draft.authority)).name);
  for (const GroupPlan& group : plan.groups) {
    const auto governor = TRY(load_governor(folder, group.suite));
    draft.groups.push_back(
        {.id = group.id, .suite = group.suite, .node = {}, .governor = address_of(group.suite, governor.public_key)});
  }
  std::ranges::sort(draft.groups, {}, &RequestedGroup::id);
  return draft;
}

Result<std::string> enrol_node(const std::string& node_folder, NodeRequest draft) {
  std::ranges::sort(draft.groups, {}, &RequestedGroup::id);
  std::vector<KeyPair> keys;
  for (RequestedGroup& group : draft.groups) {
    keys.push_back(TRY(load_or_create_consensus_key(node_folder, group)));
    group.node = keys.back().public_key;
  }
  return sign_as_node(draft, keys);
}

Result<std::string> request_certificate(const std::string& key_file, const std::string& name, Suite suite) {
  if (!node::path_exists(key_file)) TRY(create_key_file(key_file, x509::create_key(suite)));
  const auto key = TRY(read_pem_file(key_file));
  return x509::make_request(name, key);
}

Result<std::string> approve_enrolment(const std::string& folder, std::string_view enrolment, const std::string& name) {
  const auto request = TRY(read_enrolment(enrolment, name));
  if (request.authority != TRY(load_own_certificates(folder)))
    return fail(Code::bad_certificate, "{} names a different CA from the one in {}/ca", name, folder);
  std::vector<KeyPair> governors;
  governors.reserve(request.groups.size());
  for (const RequestedGroup& group : request.groups) governors.push_back(TRY(load_governor(folder, group.suite)));
  return countersign(enrolment, name, governors);
}

}  // namespace hanse::admin
