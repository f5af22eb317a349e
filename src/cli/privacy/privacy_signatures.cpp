// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse crypto group, ring.
#include "cli/privacy/privacy_command.hpp"
#include "computing/privacy/group_signature.hpp"
#include "computing/privacy/ring_signature.hpp"
#include "node/journal/folder_writer.hpp"
#include "os/files.hpp"

namespace hanse::cli {
namespace {

namespace bbs = privacy::group;
namespace lsag = privacy::ring;

// The contents of a signature group's directory. Members and verifiers do not have the manager key.
struct SignatureGroup {
  bbs::Curve curve;
  bbs::Group keys;
};
enum class WithManagerKey : std::uint8_t { no, yes };

template <class Value>
Result<Value> read_on_curve(const std::string& path, const bbs::Curve& curve,
                            Result<Value> (*decode)(const bbs::Curve&, std::string_view)) {
  return read_decoded(path, [&](std::string_view text) { return decode(curve, text); });
}

// FISCO BCOS's tool signs a message of any length, but the signature is then valid for any ending.
Result<bbs::Signature> read_group_signature(const PrivacyOptions& options, const bbs::Curve& curve) {
  if (options.message.size() > bbs::signed_size_max(curve))
    return fail(Code::bad_signature, "this group's signatures cover only the first {} bytes of a message",
                bbs::signed_size_max(curve));
  return read_on_curve(options.file, curve, bbs::decode_signature);
}

Result<SignatureGroup> read_signature_group(const std::string& folder, WithManagerKey with_manager_key) {
  const auto curve = TRY(read_decoded(folder + "/parameters", privacy::pairing::decode_curve));
  const auto public_key = TRY(read_on_curve(folder + "/public.key", curve, bbs::decode_public_key));
  if (with_manager_key == WithManagerKey::no) return SignatureGroup{curve, {public_key, {}}};
  const auto manager_key = TRY(read_on_curve(folder + "/manager.key", curve, bbs::decode_manager_key));
  return SignatureGroup{curve, {public_key, manager_key}};
}

Result<lsag::Parameters> read_ring_parameters(const PrivacyOptions& options) {
  if (options.parameters_file.empty()) return lsag::standard_parameters();
  return read_decoded(options.parameters_file, lsag::decode_parameters);
}

Result<std::vector<privacy::BigNumber>> read_ring_keys(const std::string& path) {
  const auto words = TRY(read_words(path));
  std::vector<privacy::BigNumber> keys;
  for (const std::string& word : words) {
    const auto key = lsag::decode_public_key(word);
    if (!key) return fail(key.error(), "{}, key {}: {}", path, keys.size(), key.error().text);
    keys.push_back(*key);
  }
  return keys;
}

}  // namespace

Result<Answer> group_signature_new(const PrivacyOptions& options) {
  TRY(node::write_folder(options.folder, true, [&](node::FolderWriter& writer) -> Result<void> {
    const std::string parameters = privacy::pairing::generate_curve(options.field_bits, system_random);
    const bbs::Curve curve = privacy::pairing::decode_curve(parameters).value();
    const bbs::Group made = bbs::create(curve, system_random);
    writer.file("parameters", parameters + '\n', kPublicMode);
    writer.file("public.key", bbs::encode(curve, made.public_key) + '\n', kPublicMode);
    writer.file("manager.key", bbs::encode(curve, made.manager_key) + '\n', kSecretMode);
    return {};
  }));
  return Answer{fmt::format("You can publish {0}/parameters and {0}/public.key.\nKeep {0}/manager.key secret: it adds "
                            "members and reveals signers.",
                            options.folder),
                single_value("folder", options.folder).json};
}

Result<Answer> group_signature_join(const PrivacyOptions& options) {
  const auto read = TRY(read_signature_group(options.folder, WithManagerKey::yes));
  const auto member = TRY(bbs::admit(read.curve, read.keys, system_random));
  TRY(write_new_secret(options.key_file, bbs::encode(read.curve, read.keys.public_key, member)));
  return single_value("certificate", bbs::hex_of(read.curve, member.a));
}

Result<Answer> group_signature_sign(const PrivacyOptions& options) {
  const auto read = TRY(read_signature_group(options.folder, WithManagerKey::no));
  const auto member = TRY(read_on_curve(options.key_file, read.curve, bbs::decode_member_key));
  const auto signature = TRY(bbs::sign(read.curve, read.keys.public_key, member, options.message, system_random));
  return single_value("signature", bbs::encode(read.curve, signature));
}

Result<Answer> group_signature_verify(const PrivacyOptions& options) {
  const auto read = TRY(read_signature_group(options.folder, WithManagerKey::no));
  const auto signature = TRY(read_group_signature(options, read.curve));
  TRY(bbs::verify(read.curve, read.keys.public_key, signature, options.message));
  return Answer{"A group member signed the message.",
                fmt::format(R"({{"holds":true,"signed_bytes":{}}})", options.message.size()), kDone, Verdict()};
}

Result<Answer> group_signature_open(const PrivacyOptions& options) {
  const auto read = TRY(read_signature_group(options.folder, WithManagerKey::yes));
  const auto signature = TRY(read_group_signature(options, read.curve));
  const auto certificate = TRY(bbs::open(read.curve, read.keys, signature, options.message));
  return single_value("certificate", bbs::hex_of(read.curve, certificate));
}

Result<Answer> ring_parameters(const PrivacyOptions&) {
  return single_value("parameters", lsag::encode(lsag::standard_parameters()));
}

Result<Answer> ring_new(const PrivacyOptions& options) {
  const auto parameters = TRY(read_ring_parameters(options));
  const lsag::SecretKey key{privacy::random_below(parameters.q, system_random), options.position};
  TRY(write_new_secret(options.key_file, lsag::encode(key)));
  return single_value("public_key", lsag::encode_public_key(lsag::public_key(parameters, key)));
}

Result<Answer> ring_verify(const PrivacyOptions& options) {
  const auto parameters = TRY(read_ring_parameters(options));
  const auto keys = TRY(read_ring_keys(options.ring_file));
  const auto signature = TRY(read_decoded(options.file, lsag::decode_signature));
  if (signature.keys != keys)
    return fail(Code::bad_signature, "the signature's ring does not match {}", options.ring_file);
  TRY(lsag::verify(parameters, signature, options.message));
  const auto signer = lsag::signer_of(parameters, signature);
  if (!signer)
    return fail(Code::bad_key, "the link tag matches no member; the parameters do not define a prime-order group");
  return Answer{
      fmt::format("Signed by the ring member at index {} (zero-based). Anyone can identify this signer.", *signer),
      fmt::format(R"({{"holds":true,"signer":{},"tag":"{}"}})", *signer, signature.tag.get_str()), kDone, Verdict()};
}

}  // namespace hanse::cli
