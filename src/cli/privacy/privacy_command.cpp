// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/privacy/privacy_command.hpp"

#include "computing/privacy/discrete_log_proofs.hpp"

namespace hanse::cli {
namespace {

// The verbs of one scheme. The actions are the second owners of the options.
class Scheme {
 public:
  Scheme(Commands& commands, Command& crypto, const std::string& name, const std::string& description)
      : commands_(commands), app_(crypto.add_noun(name, description)) {}

  // `rest` follows the verb in the example.
  Command& verb(const std::string& name, const std::string& description, const std::string& rest,
                Result<Answer> (*action)(const PrivacyOptions&)) {
    return commands_.add(app_, name, description, fmt::format("hanse crypto {} {} {}", app_.get_name(), name, rest),
                         [action, shared = options](Format) { return action(*shared); });
  }

  const std::shared_ptr<PrivacyOptions> options = std::make_shared<PrivacyOptions>();

 private:
  Commands& commands_;  // both outlive this
  Command& app_;
};

constexpr const char* kValueHelp = "file containing the decimal value (default: standard input)";

void add_paillier_verbs(Scheme scheme) {
  PrivacyOptions& options = *scheme.options;
  Command& make = scheme.verb("new", "generate a key pair in a new directory", "chair", paillier_new);
  make.add_option("DIR", options.folder, "directory to create")->required();
  make.add_option("--bits", options.modulus_bits, "modulus size in bits")
      ->one_of_numbers({2048, 4096})
      ->capture_default_str();

  Command& encrypt =
      scheme.verb("encrypt", "encrypt an integer", "score.txt --key chair/public.pem > first.hex", paillier_encrypt);
  encrypt.add_option("FILE", options.value_file, kValueHelp);
  encrypt.add_option("--key", options.key_file, "public key file")->required();

  scheme.verb("add", "add ciphertexts, as the built-in contract does", "first.hex second.hex > sum.hex", paillier_add)
      .add_option("FILES", options.files, "ciphertext files")
      ->required()
      ->expected(2, -1);

  Command& decrypt = scheme.verb("decrypt", "decrypt a ciphertext", "sum.hex --key chair/secret.pem", paillier_decrypt);
  decrypt.add_option("FILE", options.file, "ciphertext file, or - for standard input")->required();
  decrypt.add_option("--key", options.key_file, "private key file")->required();
}

void add_group_signature_verbs(Scheme scheme) {
  PrivacyOptions& options = *scheme.options;
  const auto verb = [&](const char* name, const char* description, const char* rest, auto action) -> Command& {
    Command& app = scheme.verb(name, description, rest, action);
    app.add_option("DIR", options.folder, "directory for the group's parameters and keys")->required();
    return app;
  };
  verb("new", "generate group parameters and keys in a new directory", "jury", group_signature_new)
      .add_option("--bits", options.field_bits, "size of the pairing field; a smaller field is faster but less secure")
      ->check(Range(520, 2048))
      ->capture_default_str();
  verb("join", "create a member key and print its certificate", "jury ann.key", group_signature_join)
      .add_option("FILE", options.key_file, "private key file to create")
      ->required();
  Command& sign = verb("sign", "sign a message anonymously as a group member",
                       "jury approved --key ann.key > signature", group_signature_sign);
  sign.add_option(kMessage, options.message, "message to sign")->required();
  sign.add_option("--key", options.key_file, "member key file")->required();
  for (Command* app : {&verb("verify", "verify a group signature", "jury signature approved", group_signature_verify),
                       &verb("open", "reveal the signer's certificate using the manager key", "jury signature approved",
                             group_signature_open)}) {
    app->add_option("FILE", options.file, "signature file, or - for standard input")->required();
    app->add_option(kMessage, options.message, "message that was signed")->required();
  }
}

void add_ring_verbs(Scheme scheme) {
  PrivacyOptions& options = *scheme.options;
  scheme.verb("parameters", "print the default parameters", "> parameters", ring_parameters);
  Command& make = scheme.verb("new", "generate a private key and print its public key", "ann.key >> ring", ring_new);
  make.add_option("FILE", options.key_file, "private key file to create")->required();
  make.add_option("--position", options.position,
                  "zero-based position in the ring; needed only by FISCO BCOS's signing tool");
  Command& verify = scheme.verb("verify", "verify a signature and identify the signer",
                                "signature approved --ring ring", ring_verify);
  verify.add_option("FILE", options.file, "signature file, or - for standard input")->required();
  verify.add_option(kMessage, options.message, "message that was signed")->required();
  verify.add_option("--ring", options.ring_file, "file containing the members' public keys, one per line")->required();
  for (Command* app : {&make, &verify})
    app->add_option("--parameters", options.parameters_file,
                    "parameter file (default: the 2048-bit group from RFC 3526)");
}

void add_zkp_verbs(Scheme scheme) {
  PrivacyOptions& options = *scheme.options;
  Command& commit =
      scheme.verb("commit", "commit to a value and save the secret opening", "bid.opening bid.txt", zkp_commit);
  commit.add_option("OPENING", options.file, "output file for the secret opening")->required();
  commit.add_option("FILE", options.value_file, kValueHelp);
  Command& prove = scheme.verb("prove", "create a proof and print it as contract arguments, one per line",
                               "sum a.opening b.opening total.opening > proof", zkp_prove);
  Command& verify = scheme.verb("verify", "verify a proof", "sum proof", zkp_verify);
  std::vector<std::string> kinds;
  for (const auto& shape : privacy::zkp::kShapes) kinds.emplace_back(shape.name);
  for (Command* app : {&prove, &verify})
    app->add_option("KIND", options.kind, "kind of proof")->required()->one_of_ignoring_case(kinds);
  prove.add_option("OPENINGS", options.files, "opening files: three for `either`, `sum` and `product`, otherwise one")
      ->required();
  verify.add_option("FILE", options.file, "proof file, or - for standard input")->required();
  for (Command* app : {&commit, &prove, &verify})
    app->add_option(
           "--base", options.bases,
           "base point in hex; repeat for each base, in the order the contract expects (default: WeDPR's bases)")
        ->allow_extra_args(false);
}

void add_vrf_verbs(Scheme scheme) {
  PrivacyOptions& options = *scheme.options;
  scheme.verb("new", "generate a private key and print its public key", "draw.key", vrf_new)
      .add_option("FILE", options.key_file, "private key file to create")
      ->required();
  Command& prove = scheme.verb("prove", "create a proof for an input", "round-7 --key draw.key", vrf_prove);
  prove.add_option(kMessage, options.message, "VRF input")->required();
  prove.add_option("--key", options.key_file, "private key file")->required();
  Command& verify =
      scheme.verb("verify", "verify a proof and print the VRF output", "round-7 0xc4b7… 0x3c0b…", vrf_verify);
  verify.add_option(kMessage, options.message, "VRF input")->required();
  verify.add_option("PUBLIC_KEY", options.public_key, "public key in hex")->required();
  verify.add_option("PROOF", options.proof, "proof in hex")->required();
}

}  // namespace

void add_crypto(Commands& commands) {
  Command& crypto =
      commands.noun("crypto", "create keys, ciphertexts, signatures and proofs for the privacy contracts");
  add_paillier_verbs({commands, crypto, "paillier", "additively homomorphic encryption"});
  add_group_signature_verbs(
      {commands, crypto, "group", "group signatures, which hide the signer from everyone but the group manager"});
  add_ring_verbs({commands, crypto, "ring", "check FISCO BCOS ring signatures, which reveal the signer"});
  add_zkp_verbs({commands, crypto, "zkp", "commitments and zero-knowledge proofs"});
  add_vrf_verbs({commands, crypto, "vrf", "verifiable random functions"});
}

}  // namespace hanse::cli
