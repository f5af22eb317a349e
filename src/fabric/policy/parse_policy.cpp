// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Parses the policies that users write. Validation reads only their encoded form.
#include <algorithm>

#include "base/config_file.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "fabric/policy/policy.hpp"

namespace hanse::fabric {
namespace {

struct PolicyReader {
  bool consume(char c) {
    rest = trimmed(rest);
    if (!rest.starts_with(c)) return false;
    rest.remove_prefix(1);
    return true;
  }

  std::string word_before(char end) {
    const std::string_view word = rest.substr(0, rest.find(end));
    rest.remove_prefix(word.size());
    return consume(end) ? std::string(trimmed(word)) : "";
  }

  std::optional<SignaturePolicy> principal(const std::string& text) {
    const std::size_t dot = text.rfind('.');
    const auto* role = std::ranges::find(kRoleNames, in_lower_case(text.substr(dot + 1)));
    if (dot == text.npos || dot == 0 || role == std::end(kRoleNames)) return std::nullopt;
    principals.push_back(principal_of(text.substr(0, dot), static_cast<Role>(role - std::begin(kRoleNames))));
    return SignaturePolicy{static_cast<std::int32_t>(principals.size() - 1)};
  }

  std::optional<SignaturePolicy> rule(unsigned depth) {
    for (const char quote : {'\'', '"'})
      if (consume(quote)) return principal(word_before(quote));
    const std::string gate = in_lower_case(word_before('('));
    const auto count = gate == "outof"                 ? number_in(word_before(','), 0, kSignersMax)
                       : gate == "or" || gate == "and" ? std::optional<std::uint64_t>(1)
                                                       : std::nullopt;
    if (!count || depth >= kPolicyDepthMax) return std::nullopt;
    NOutOf all{static_cast<std::int32_t>(*count)};
    do {
      auto one = rule(depth + 1);
      if (!one) return one;
      all.rules.push_back(std::move(*one));
    } while (consume(','));
    if (gate == "and") all.n = static_cast<std::int32_t>(all.rules.size());
    if (!consume(')')) return std::nullopt;
    return SignaturePolicy{.n_out_of = std::move(all)};
  }

  std::string_view rest;
  std::vector<MspPrincipal> principals;
};

// The `peer` command numbers the principals of a gate after those of the gates inside it. Approvals agree only if
// their bytes do.
void renumber(SignaturePolicy& rule, const std::vector<MspPrincipal>& as_written, std::vector<MspPrincipal>& out) {
  if (rule.signed_by) {
    out.push_back(as_written[*rule.signed_by]);
    rule.signed_by = static_cast<std::int32_t>(out.size() - 1);
    return;
  }
  for (const bool is_gate : {true, false})
    for (SignaturePolicy& below : rule.n_out_of->rules)
      if (below.n_out_of.has_value() == is_gate) renumber(below, as_written, out);
}

}  // namespace

Result<SignaturePolicyEnvelope> parse_policy(std::string_view text) {
  PolicyReader reader{text};
  auto rule = reader.rule(0);
  if (rule && trimmed(reader.rest).empty()) {
    SignaturePolicyEnvelope envelope{0, std::move(rule)};
    renumber(*envelope.rule, reader.principals, envelope.identities);
    return envelope;
  }
  return fail(Code::bad_config,
              "invalid policy near \"{:.30}\"; combine principals such as 'Org1MSP.peer' with AND, OR or OutOf(n, …), "
              "at most {} levels deep",
              printable(reader.rest), kPolicyDepthMax);
}

}  // namespace hanse::fabric
