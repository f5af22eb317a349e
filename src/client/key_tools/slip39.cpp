// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/key_tools/slip39.hpp"

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <map>
#include <optional>

#include "base/check.hpp"

namespace hanse::slip39 {
namespace {

// The values of one polynomial per byte of the secret, by x coordinate.
using Points = std::map<std::uint8_t, Bytes>;
using Group = std::map<std::uint8_t, const NamedShare*>;  // by member index

constexpr std::uint8_t kDigestX = 254, kSecretX = 255;
constexpr std::size_t kDigestSize = 4;

// Multiplies in the field of AES, without branches or table look-ups that depend on the secret.
std::uint8_t gf_multiply(std::uint8_t a, std::uint8_t b) {
  unsigned product = 0;
  for (int bit = 7; bit >= 0; --bit) product = (product << 1) ^ (product >> 7) * 0x11b ^ (b >> bit & 1u) * a;
  return static_cast<std::uint8_t>(product);
}

std::uint8_t gf_divide(std::uint8_t a, std::uint8_t b) {
  for (int i = 0; i < 254; ++i) a = gf_multiply(a, b);  // b to the power of 255 is 1
  return a;
}

// Evaluates the polynomials at x, by Lagrange interpolation.
Bytes interpolate(const Points& points, std::uint8_t x) {
  Bytes result(points.begin()->second.size());
  for (const auto& [own_x, value] : points) {
    std::uint8_t weight = 1;
    for (const auto& [other_x, other] : points)
      if (other_x != own_x) weight = gf_multiply(weight, gf_divide(x ^ other_x, own_x ^ other_x));
    for (std::size_t i = 0; i < result.size(); ++i) result[i] ^= gf_multiply(weight, value[i]);
  }
  return result;
}

Bytes digest_point(BytesView secret, BytesView salt) {
  Bytes point(EVP_MAX_MD_SIZE);
  CHECK(HMAC(EVP_sha256(), salt.data(), static_cast<int>(salt.size()), secret.data(), secret.size(), point.data(),
             nullptr) != nullptr);
  point.resize(kDigestSize);
  append(point, salt);
  return point;
}

// Returns nothing if the points are inconsistent.
std::optional<Bytes> combine_points(const Points& points, std::size_t threshold) {
  if (threshold == 1) {
    const Bytes& first = points.begin()->second;
    if (std::ranges::all_of(points, [&](const auto& point) { return point.second == first; })) return first;
    return std::nullopt;
  }
  Bytes secret = interpolate(points, kSecretX);
  const Bytes digest = interpolate(points, kDigestX);
  if (digest != digest_point(secret, BytesView(digest).subspan(kDigestSize))) return std::nullopt;
  return secret;
}

// Runs the Feistel cipher. Decryption is the same with the rounds reversed.
Result<Bytes> apply_cipher(BytesView input, std::string_view passphrase, const ShareSet& set,
                           std::initializer_list<char> rounds) {
  if (!std::ranges::all_of(passphrase, [](char c) { return c >= ' ' && c <= '~'; }))
    return fail(Code::bad_key, "a SLIP-39 passphrase can contain only printable ASCII characters");
  Bytes left = to_bytes(input.first(input.size() / 2)), right = to_bytes(input.subspan(input.size() / 2));
  for (const char round : rounds) {
    Bytes salt;
    if (!set.is_extendable) {
      append(salt, as_bytes("shamir"));
      append_be(salt, set.identifier);
    }
    append(salt, right);
    const std::string password = round + std::string(passphrase);
    Bytes mask(left.size());
    CHECK(PKCS5_PBKDF2_HMAC(password.data(), static_cast<int>(password.size()), salt.data(),
                            static_cast<int>(salt.size()), 2500 << set.iteration_exponent, EVP_sha256(),
                            static_cast<int>(mask.size()), mask.data()) == 1);
    for (std::size_t i = 0; i < left.size(); ++i) left[i] ^= mask[i];
    left.swap(right);
  }
  append(right, left);
  return right;
}

Result<std::map<std::uint8_t, Group>> sort_into_groups(const std::vector<NamedShare>& shares) {
  std::map<std::uint8_t, Group> groups;
  for (const NamedShare& named : shares) {
    const Share& share = named.share;
    Group& group = groups[share.group_index];
    const NamedShare& peer = group.empty() ? shares.front() : *group.begin()->second;
    const bool has_other_threshold = !group.empty() && share.member_threshold != peer.share.member_threshold;
    if (share.set != peer.share.set || share.value.size() != peer.share.value.size() || has_other_threshold)
      return fail(Code::bad_key, "{} and {} are from different sets of shares", named.name, peer.name);
    const NamedShare& known = *group.emplace(share.member_index, &named).first->second;
    if (known.share != share)
      return fail(Code::bad_key, "{} and {} have the same share number but different contents", named.name, known.name);
  }
  return groups;
}

std::size_t threshold_of(const Group& group) { return group.begin()->second->share.member_threshold; }

Result<Bytes> combine_group(const Group& group) {
  Points points;
  for (const auto& [x, named] : group) points[x] = named->share.value;
  if (auto secret = combine_points(points, threshold_of(group))) return std::move(*secret);
  if (group.size() > threshold_of(group) && threshold_of(group) > 1)
    for (const auto& [x, named] : group) {
      Points others = points;
      others.erase(x);
      if (combine_points(others, threshold_of(group)))
        return fail(Code::bad_key, "{} does not match the other shares; omit it and try again", named->name);
    }
  return fail(Code::bad_key,
              "at least one share is wrong; if it is the only one, an additional share will identify it");
}

}  // namespace

Result<std::vector<Share>> split_secret(BytesView secret, std::string_view passphrase, std::size_t threshold,
                                        std::size_t count, const RandomSource& random) {
  if (secret.size() < 16 || secret.size() > 64 || secret.size() % 2 != 0)
    return fail(Code::bad_key, "SLIP-39 cannot split a secret of {} bytes", secret.size());
  if (threshold < 2 || threshold > count || count > kShareCountMax)
    return fail(Code::bad_key, "the threshold must be between 2 and the number of shares, which can be at most {}",
                kShareCountMax);
  const Bytes identifier = random(2);
  const ShareSet set{.identifier = static_cast<std::uint16_t>((identifier[0] & 0x7f) << 8 | identifier[1])};
  const Bytes encrypted = TRY(apply_cipher(secret, passphrase, set, {0, 1, 2, 3}));
  Points points{{kSecretX, encrypted}, {kDigestX, digest_point(encrypted, random(secret.size() - kDigestSize))}};
  for (std::uint8_t x = 0; points.size() < threshold; ++x) points[x] = random(secret.size());
  std::vector<Share> shares;
  shares.reserve(count);
  for (std::size_t i = 0; i < count; ++i) {
    const auto x = static_cast<std::uint8_t>(i);
    shares.push_back({set, 0, x, static_cast<std::uint8_t>(threshold), interpolate(points, x)});
  }
  return shares;
}

Result<Bytes> recover_secret(const std::vector<NamedShare>& shares, std::string_view passphrase) {
  if (shares.empty()) return fail(Code::not_found, "no shares were given");
  const ShareSet& set = shares.front().share.set;
  const auto groups = TRY(sort_into_groups(shares));
  Points complete;
  for (const auto& [index, group] : groups) {
    if (group.size() >= threshold_of(group)) complete[index] = TRY(combine_group(group));
    else if (set.group_count == 1)
      return fail(Code::not_found, "too few shares: {} different shares are required, but only {} given",
                  threshold_of(group), group.size() == 1 ? "1 was" : fmt::format("{} were", group.size()));
  }
  if (complete.size() < set.group_threshold)
    return fail(Code::not_found, "too few shares: only {} of the {} required groups are complete", complete.size(),
                set.group_threshold);
  const auto encrypted = combine_points(complete, set.group_threshold);
  if (!encrypted) return fail(Code::bad_key, "the groups of shares do not match each other");
  return apply_cipher(*encrypted, passphrase, set, {3, 2, 1, 0});
}

}  // namespace hanse::slip39
