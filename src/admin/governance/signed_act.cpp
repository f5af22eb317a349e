// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/signed_act.hpp"

#include "admin/governance/governance.hpp"
#include "base/config_file.hpp"
#include "base/duration.hpp"
#include "base/hex.hpp"
#include "client/requests/built_in_calls.hpp"
#include "computing/precompiled/contract.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

constexpr const char* kSignatures = "signatures";
constexpr Address kContractAuth = built_in(0x1005);

Bytes input_of(Suite suite, std::string_view signature, const SignedAct& act) {
  std::vector<abi::Value> signatures;
  signatures.reserve(act.signatures.size());
  for (const auto& [node, bytes] : act.signatures) signatures.emplace_back(as_text(bytes));
  const std::string text = act.act.to_text();
  return client::encode_call(suite, signature, {std::string_view(text), abi::list(signatures)});
}

}  // namespace

std::string SignedAct::to_text() const {
  std::string text = act.to_text() + "\n[signatures]\n";
  for (const auto& [node, signature] : signatures) text += fmt::format("{} = {}\n", to_hex(node), to_hex(signature));
  return text;
}

Result<SignedAct> parse_signed_act(std::string_view saved, const std::string& name) {
  auto file = TRY(ConfigFile::parse(saved, name));
  SignedAct all{TRY(SealersAct::read(saved, name)), {}};
  const auto canonical = TRY(ConfigFile::parse(all.act.to_text(), name));
  for (const std::string& section : canonical.sections())
    for (const std::string& key : canonical.keys(section)) file.find(section, key);  // Marks the key as read.
  for (const std::string& key : file.keys(kSignatures)) {
    const auto node = fixed_from_hex<NodeId::kSize>(key);
    const auto signature = from_hex(file.find(kSignatures, key).value_or(""));
    if (!node || !signature)
      return std::unexpected(
          file.error_at(kSignatures, key, "must have the form <node id> = <signature>, both in hex"));
    all.signatures.emplace(*node, *signature);
  }
  TRY(file.check_all_read());
  return all;
}

Result<SignedAct> load_signed_act(const std::string& path) {
  const auto saved = TRY(read_small_file(path));
  return parse_signed_act(saved, path);
}

Result<SignedAct> load_signed_acts(const std::vector<std::string>& paths) {
  auto all = TRY(load_signed_act(paths.front()));
  for (const std::string& path : paths) {
    auto next = TRY(load_signed_act(path));
    if (next.act.to_text() != all.act.to_text())
      return fail(Code::refused, "{} contains a different decision from {}", path, paths.front());
    all.signatures.merge(next.signatures);
  }
  return all;
}

Result<std::uint64_t> ask_act_count(client::GroupClient& group) {
  const auto answer =
      TRY(group.call({.to = kContractAuth, .input = precompiled::selector(group.suite(), "actCount()")}));
  return U256::from_be(answer).limbs[0];
}

Result<PastAct> ask_act(client::GroupClient& group, std::uint64_t number) {
  Bytes input = client::encode_call(group.suite(), "getAct(uint256)", {U256(number)});
  const auto answer = TRY(group.call({.to = kContractAuth, .input = std::move(input)}));
  abi::Reader reader(answer);
  const auto text = TRY(reader.text());
  const auto block = TRY(reader.number());
  auto act = TRY(SealersAct::parse(text));
  return PastAct{std::move(act), static_cast<BlockNumber>(block.limbs[0])};
}

Result<Standing> check_act(client::GroupClient& group, const SignedAct& act) {
  const auto answer =
      TRY(group.call({.to = kContractAuth, .input = input_of(group.suite(), "checkAct(string,bytes[])", act)}));
  abi::Reader reader(answer);
  const auto weight = TRY(reader.number());
  const auto quorum = TRY(reader.number());
  return Standing{weight.limbs[0], quorum.limbs[0]};
}

Result<client::Outcome> carry_out(client::GroupClient& group, const KeyPair& account, const SignedAct& act) {
  auto sent =
      group.send(account, {.to = kContractAuth, .input = input_of(group.suite(), "carryOutAct(string,bytes[])", act)});
  if (sent && !sent->succeeded) return fail(Code::refused, "{}", sent->message);
  return sent;
}

std::string words_of(const SealersAct& act) {
  if (act.suspends())
    return fmt::format("suspend node {:.16}… for {}; it then becomes a sealer again, unless the committee removes it",
                       to_hex(act.node),
                       act.seconds != 0 ? duration_text(act.seconds) : fmt::format("{} blocks", act.blocks));
  std::string governors;
  for (const Governor& one : act.governors)
    governors += fmt::format("{}{} with weight {}", governors.empty() ? "" : ", ", to_hex0x(one.account), one.weight);
  return "give sole control of the group to this committee: " + governors;
}

}  // namespace hanse::admin
