// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/chain/invitation.hpp"

#include <map>
#include <ranges>

#include "admin/chain/node_request.hpp"
#include "admin/layout/trust_bundle.hpp"
#include "base/config_file.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "crypto/x509/x509_revocation.hpp"

namespace hanse::admin {
namespace {

// Splits the text by the group id in its section names, such as [group0 chain], and strips the ids. The invitation's
// own sections get the key "". Lines are kept, so that parse errors have the line numbers of each genesis.
std::map<std::string, std::string> split_by_group(std::string_view text) {
  std::map<std::string, std::string> texts;
  std::string* to = &texts[""];
  for (const auto part : std::views::split(text, '\n')) {
    const std::string_view line = trimmed(std::string_view(part.begin(), part.end()));
    const std::size_t blank = line.find(' ');
    const bool is_section = line.starts_with('['), has_group = is_section && blank != line.npos;
    if (is_section) to = &texts[has_group ? std::string(line.substr(1, blank - 1)) : ""];
    to->append(has_group ? "[" : "").append(has_group ? line.substr(blank + 1) : line).append("\n");
  }
  return texts;
}

Result<std::vector<std::string>> read_peers(ConfigFile& file) {
  std::vector<std::string> peers;
  for (const std::string& key : file.keys("peers")) {
    const std::string address = file.text_or("peers", key, "");
    if (const auto good = check_address(address); !good)
      return std::unexpected(file.error_at("peers", key, good.error().text));
    peers.push_back(address);
  }
  if (peers.empty()) return std::unexpected(file.error_at("peers", "", "must list at least one peer"));
  return peers;
}

Result<void> check_groups(const std::vector<Genesis>& groups, const std::string& name) {
  if (groups.empty()) return fail(Code::bad_config, "{} is not an invitation: it contains no genesis", name);
  for (const Genesis& one : groups)
    if (one.config.chain_id != groups.front().config.chain_id)
      return fail(Code::bad_config, "{} refers to two chains, {} and {}", name, groups.front().config.chain_id,
                  one.config.chain_id);
  return {};
}

}  // namespace

std::string to_text(const Invitation& invitation) {
  std::string text = "[peers]\n";
  for (std::size_t i = 0; i < invitation.peers.size(); ++i)
    text += fmt::format("peer.{} = {}\n", i, invitation.peers[i]);
  for (const Genesis& genesis : invitation.groups) {
    const std::string own = genesis.to_text();
    text += '\n';
    for (std::size_t i = 0; i < own.size(); ++i) {
      text += own[i];
      if (own[i] == '[' && (i == 0 || own[i - 1] == '\n')) text += genesis.config.group_id + " ";
    }
  }
  return text + "\n" + invitation.authorities + invitation.revocation_lists;
}

Result<Invitation> read_invitation(std::string_view saved, const std::string& name) {
  const auto text = TRY(decode_text(saved, name));
  Invitation invitation;
  for (const std::string& one : split_certificates(text)) {
    const auto certificate = x509::parse_certificate(one);
    if (!certificate) return fail(Code::bad_certificate, "{}: {}", name, certificate.error().text);
    if (!certificate->authority)
      return fail(Code::bad_certificate, "{}: {} is not a CA certificate", name, printable(certificate->name));
    invitation.authorities += one;
  }
  if (invitation.authorities.empty())
    return fail(Code::bad_config, "{} is not a complete invitation: the CA certificates at the end are missing", name);
  if (const std::size_t at = text.find("-----BEGIN X509 CRL"); at != text.npos) {
    auto lists = x509::keep_lists_of(invitation.authorities, std::string_view(text).substr(at));
    if (!lists) return fail(Code::bad_certificate, "{}: {}", name, lists.error().text);
    invitation.revocation_lists = std::move(*lists);
  }
  for (const auto& [id, own] : split_by_group(std::string_view(text).substr(0, text.find("-----BEGIN ")))) {
    if (id.empty()) {
      auto file = TRY(ConfigFile::parse(own, name));
      invitation.peers = TRY(read_peers(file));
      TRY(file.check_all_read());
      continue;
    }
    auto genesis = TRY(Genesis::parse(own, fmt::format("{}, group {}", name, printable(id))));
    if (genesis.config.group_id != id)
      return fail(Code::bad_config, "{}: the genesis listed for group {} belongs to group {}", name, printable(id),
                  genesis.config.group_id);
    invitation.groups.push_back(std::move(genesis));
  }
  TRY(check_groups(invitation.groups, name));
  return invitation;
}

std::string spoken_digest(const Genesis& genesis) {
  const std::string digits = to_hex(sha256(as_bytes(genesis.to_text())));
  std::string text;
  for (std::size_t at = 0; at < 40; at += 4) text += (at == 0 ? "" : " ") + digits.substr(at, 4);
  return text;
}

}  // namespace hanse::admin
