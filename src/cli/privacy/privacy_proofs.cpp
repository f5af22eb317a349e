// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse crypto zkp, vrf. The opening of a commitment is a file of lines: its value in decimal, then in hex its
// blinding and, where they are known, its two bases.
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "cli/privacy/privacy_command.hpp"
#include "codec/json_writer.hpp"
#include "computing/privacy/big_number.hpp"
#include "computing/privacy/discrete_log_proofs.hpp"
#include "computing/privacy/vrf_prover.hpp"
#include "crypto/vrf.hpp"

namespace hanse::cli {
namespace {

namespace ristretto = privacy::ristretto;
namespace zkp = privacy::zkp;

struct Opening {
  ristretto::Scalar value, blinding;
  std::vector<std::string> bases;
};

Result<ristretto::Scalar> committed_value(std::string_view digits) {
  constexpr std::size_t kBitsMax = 252;
  while (digits.size() > 1 && digits[0] == '0') digits.remove_prefix(1);
  const auto number = privacy::from_decimal(digits, kBitsMax);
  if (!number) return fail(Code::bad_request, "the value must be a decimal integer from 0 to 2^{} - 1", kBitsMax);
  Bytes bytes = privacy::to_big_endian(*number, ristretto::kSize);
  std::ranges::reverse(bytes);
  return ristretto::reduce(bytes);
}

Result<Opening> read_opening(const std::string& path) {
  const auto words = TRY(read_words(path));
  const auto value = committed_value(words.front());
  const auto blinding = ristretto::decode_scalar(from_hex(words.size() > 1 ? words[1] : "").value_or(Bytes()));
  if ((words.size() != 2 && words.size() != 4) || !value || !blinding)
    return fail(Code::bad_encoding, "{} is not a commitment opening; create one with `hanse crypto zkp commit`", path);
  return Opening{*value, *blinding, {words.begin() + 2, words.end()}};
}

// Without --base the last one is WeDPR's H, and the others are the generator.
Result<std::vector<ristretto::Element>> chosen_bases(const PrivacyOptions& options, std::size_t count) {
  std::vector bases(count, ristretto::generator());
  bases.back() = zkp::blinding_base();
  if (!options.bases.empty() && options.bases.size() != count)
    return fail(Code::bad_request, "specify --base exactly {} time(s), or omit it", count);
  for (std::size_t i = 0; i < options.bases.size(); ++i) {
    const auto base = ristretto::decode_element(from_hex(options.bases[i]).value_or(Bytes()));
    if (!base || *base == ristretto::Element{})
      return fail(Code::bad_request, "--base {} is not a generator of ristretto255", printable(options.bases[i]));
    bases[i] = *base;
  }
  return bases;
}

// The parser has already validated `name`.
const zkp::Shape& shape_named(std::string_view name) {
  return *std::ranges::find(zkp::kShapes, name, &zkp::Shape::name);
}

bool is_base(const std::string& text, const ristretto::Element& base) {
  return equal(from_hex(text).value_or(Bytes()), base.encoding);
}

// An equality proof covers only the blinding factor, and reveals its product with each base.
Result<void> check_bases(const zkp::Shape& shape, const Opening& opening, const std::string& file,
                         const std::vector<ristretto::Element>& bases) {
  if (shape.kind == zkp::Kind::equality) {
    const auto is_its_own = [&](const ristretto::Element& base) { return is_base(opening.bases.back(), base); };
    if (opening.bases.empty() || std::ranges::any_of(bases, is_its_own))
      fmt::print(stderr, "warning: anyone with this proof and the commitment of {} can confirm a guess of its value\n",
                 file);
    return {};
  }
  if (opening.bases.empty() || (is_base(opening.bases[0], bases.front()) && is_base(opening.bases[1], bases.back())))
    return {};
  return fail(Code::bad_request, "{} was committed with different bases: the first --base must be {}, and the last {}",
              file, printable(opening.bases[0]), printable(opening.bases[1]));
}

Result<zkp::Secrets> read_secrets(const zkp::Shape& shape, const std::vector<std::string>& files,
                                  const std::vector<ristretto::Element>& bases) {
  if (files.size() != shape.blinding_count)
    return fail(Code::bad_request, "proof kind {} requires {}", shape.name,
                shape.blinding_count == 1 ? "one opening" : "three openings");
  zkp::Secrets secrets;
  for (const std::string& file : files) {
    const auto opening = TRY(read_opening(file));
    TRY(check_bases(shape, opening, file, bases));
    secrets.values.push_back(opening.value);
    secrets.blindings.push_back(opening.blinding);
  }
  if (files.size() == 3 && secrets.values[2] != zkp::third_value(shape.kind, secrets.values[0], secrets.values[1]))
    return fail(Code::bad_request, "the value in {} is not {}", files[2],
                shape.kind == zkp::Kind::either ? "zero" : fmt::format("the {} of the other two", shape.name));
  secrets.values.resize(shape.value_count);
  return secrets;
}

Result<Bytes> read_vrf_secret(const std::string& path) {
  auto secret = read_decoded(path, [](std::string_view text) -> Result<Bytes> {
    auto bytes = from_hex(text);
    if (bytes && text.starts_with("0x") && ristretto::decode_element(*bytes))
      return fail(Code::bad_key, "this looks like a public key; a private key has no 0x prefix");
    return bytes;
  });
  if (secret && secret->size() < ristretto::kSize)
    return fail(Code::bad_key, "{}: a VRF key must have at least {} bytes", path, ristretto::kSize);
  return secret;
}

}  // namespace

Result<Answer> zkp_commit(const PrivacyOptions& options) {
  const auto bases = TRY(chosen_bases(options, 2));
  const auto words = TRY(read_words(options.value_file));
  const auto value = TRY(committed_value(words.size() == 1 ? std::string_view(words.front()) : ""));
  const ristretto::Scalar blinding = ristretto::random_scalar(system_random);
  TRY(write_new_secret(options.file, fmt::format("{}\n{}\n{}\n{}", words.front(), to_hex0x(blinding.encoding),
                                                 to_hex0x(bases.front().encoding), to_hex0x(bases.back().encoding))));
  return single_value("commitment", to_hex0x((value * bases.front() + blinding * bases.back()).encoding));
}

Result<Answer> zkp_prove(const PrivacyOptions& options) {
  const zkp::Shape& shape = shape_named(options.kind);
  const auto bases = TRY(chosen_bases(options, shape.base_count));
  const auto secrets = TRY(read_secrets(shape, options.files, bases));
  const auto arguments = TRY(zkp::prove(shape.kind, secrets, bases, system_random));
  std::string lines;
  JsonWriter json;
  json.begin_object().key("arguments").begin_array();
  for (const Bytes& argument : arguments) {
    lines += to_hex0x(argument) + '\n';
    json.text(to_hex0x(argument));
  }
  return Answer{lines, json.end_array().end_object().take()};
}

Result<Answer> zkp_verify(const PrivacyOptions& options) {
  const auto words = TRY(read_words(options.file));
  std::vector<Bytes> arguments;
  for (const std::string& word : words) {
    auto bytes = from_hex(word);
    if (!bytes)
      return fail(Code::bad_hex, "{}, argument {}: {}", options.file, arguments.size() + 1, bytes.error().text);
    arguments.push_back(std::move(*bytes));
  }
  const zkp::Shape& shape = shape_named(options.kind);
  TRY(zkp::verify(shape.kind, std::vector<BytesView>(arguments.begin(), arguments.end())));
  // The prover wrote the file, and with bases of its own choice it can prove anything.
  const auto bases = TRY(chosen_bases(options, shape.base_count));
  for (std::size_t i = 0; i < bases.size(); ++i)
    if (!equal(arguments[shape.point_count + 1 + i], bases[i].encoding))
      return fail(Code::bad_signature, "the proof uses different bases; specify the bases you trust with --base");
  return Answer{"The proof is valid.", R"({"holds":true})", kDone, Verdict()};
}

Result<Answer> vrf_new(const PrivacyOptions& options) {
  const Bytes secret = system_random(ristretto::kSize);
  TRY(write_new_secret(options.key_file, to_hex(secret)));
  return single_value("public_key", to_hex0x(privacy::vrf::public_key(secret)));
}

Result<Answer> vrf_prove(const PrivacyOptions& options) {
  const auto secret = TRY(read_vrf_secret(options.key_file));
  return single_value("proof", to_hex0x(privacy::vrf::prove(secret, as_bytes(options.message), system_random)));
}

Result<Answer> vrf_verify(const PrivacyOptions& options) {
  const auto key = fixed_from_hex<ristretto::kSize>(options.public_key);
  if (!key) return fail(Code::bad_key, "invalid public key: {}", key.error().text);
  const auto proof = fixed_from_hex<3 * ristretto::kSize>(options.proof);
  if (!proof) return fail(Code::bad_hex, "invalid proof: {}", proof.error().text);
  const auto value = vrf_value(*key, as_bytes(options.message), *proof);
  if (!value) return fail(Code::bad_signature, "the proof does not match this key and input");
  Answer answer = single_value("value", to_hex0x(*value));
  answer.verdict = Verdict();
  return answer;
}

}  // namespace hanse::cli
