// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/cli/privacy/privacy_command.hpp"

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

constexpr const char* kValueHelp = "holds the value in decimal; without it, standard input does";

void add_paillier_verbs(Scheme scheme) {
  PrivacyOptions& options = *scheme.options;
  Command& make = scheme.verb("new", "writes a pair of keys into a new folder", "chair", paillier_new);
  make.add_option("DIR", options.folder)->required();
  make.add_option("--bits", options.modulus_bits)->one_of_numbers({2048, 4096})->capture_default_str();

  Command& encrypt = scheme.verb("encrypt", "prints the ciphertext of a whole number",
                                 "score.txt --key chair/public.pem > first.hex", paillier_encrypt);
  encrypt.add_option("FILE", options.value_file, kValueHelp);
  encrypt.add_option("--key", options.key_file, "the public key")->required();

  scheme
      .verb("add", "prints the ciphertext of the sum, as the contract does", "first.hex second.hex > sum.hex",
            paillier_add)
      .add_option("FILES", options.files, "ciphertexts")
      ->required()
      ->expected(2, -1);

  Command& decrypt = scheme.verb("decrypt", "prints the number", "sum.hex --key chair/secret.pem", paillier_decrypt);
  decrypt.add_option("FILE", options.file, "the ciphertext; - is standard input")->required();
  decrypt.add_option("--key", options.key_file, "the secret key")->required();
}

void add_group_signature_verbs(Scheme scheme) {
  PrivacyOptions& options = *scheme.options;
  const auto verb = [&](const char* name, const char* description, const char* rest, auto action) -> Command& {
    Command& app = scheme.verb(name, description, rest, action);
    app.add_option("DIR", options.folder, "the group's folder")->required();
    return app;
  };
  verb("new", "writes parameters and keys of a group into a new folder", "jury", group_signature_new)
      .add_option("--bits", options.field_bits, "of the pairing's field; smaller ones are cheaper and weaker")
      ->check(Range(520, 2048))
      ->capture_default_str();
  verb("join", "writes a new member's key and prints its certificate", "jury ann.key", group_signature_join)
      .add_option("FILE", options.key_file)
      ->required();
  Command& sign = verb("sign", "prints a signature that hides the member", "jury approved --key ann.key > signature",
                       group_signature_sign);
  sign.add_option(kMessage, options.message)->required();
  sign.add_option("--key", options.key_file, "the member's key")->required();
  for (Command* app :
       {&verb("verify", "checks that a member signed", "jury signature approved", group_signature_verify),
        &verb("open", "prints the signer's certificate, by the manager's key", "jury signature approved",
              group_signature_open)}) {
    app->add_option("FILE", options.file, "the signature; - is standard input")->required();
    app->add_option(kMessage, options.message)->required();
  }
}

void add_ring_verbs(Scheme scheme) {
  PrivacyOptions& options = *scheme.options;
  scheme.verb("parameters", "prints those that the other verbs use unless told otherwise", "> parameters",
              ring_parameters);
  Command& make = scheme.verb("new", "writes a secret key and prints the public one", "ann.key >> ring", ring_new);
  make.add_option("FILE", options.key_file)->required();
  make.add_option("--position", options.position, "in the ring, from 0; only FISCO BCOS's signer needs it");
  Command& sign =
      scheme.verb("sign", "prints a signature", "approved --key ann.key --ring ring > signature", ring_sign);
  sign.add_option("--key", options.key_file, "the secret key")->required();
  Command& verify =
      scheme.verb("verify", "checks a signature and tells who made it", "signature approved --ring ring", ring_verify);
  verify.add_option("FILE", options.file, "the signature; - is standard input")->required();
  for (Command* app : {&sign, &verify}) {
    app->add_option(kMessage, options.message)->required();
    app->add_option("--ring", options.ring_file, "a file with the members' public keys, one a line")->required();
  }
  for (Command* app : {&make, &sign, &verify})
    app->add_option("--parameters", options.parameters_file, "a file with others than the 2048-bit group of RFC 3526");
}

void add_zkp_verbs(Scheme scheme) {
  PrivacyOptions& options = *scheme.options;
  Command& commit = scheme.verb("commit", "prints a commitment to a value and writes its secret opening",
                                "bid.opening bid.txt", zkp_commit);
  commit.add_option("OPENING", options.file)->required();
  commit.add_option("FILE", options.value_file, kValueHelp);
  Command& prove = scheme.verb("prove", "prints the contract's arguments, one a line",
                               "sum a.opening b.opening total.opening > proof", zkp_prove);
  Command& verify = scheme.verb("verify", "checks such arguments", "sum proof", zkp_verify);
  std::vector<std::string> kinds;
  for (const auto& shape : privacy::zkp::kShapes) kinds.emplace_back(shape.name);
  for (Command* app : {&prove, &verify}) app->add_option("KIND", options.kind)->required()->one_of_ignoring_case(kinds);
  prove.add_option("OPENINGS", options.files, "three for either, sum and product; else one")->required();
  verify.add_option("FILE", options.file, "- is standard input")->required();
  for (Command* app : {&commit, &prove, &verify})
    app->add_option("--base", options.bases, "each base in the contract's order, in hex; without it WeDPR's")
        ->allow_extra_args(false);
}

void add_vrf_verbs(Scheme scheme) {
  PrivacyOptions& options = *scheme.options;
  scheme.verb("new", "writes a secret key and prints the public one", "draw.key", vrf_new)
      .add_option("FILE", options.key_file)
      ->required();
  Command& prove = scheme.verb("prove", "prints the proof for an input", "round-7 --key draw.key", vrf_prove);
  prove.add_option(kMessage, options.message)->required();
  prove.add_option("--key", options.key_file, "the secret key")->required();
  Command& verify =
      scheme.verb("verify", "checks a proof and prints its random value", "round-7 0xc4b7… 0x3c0b…", vrf_verify);
  verify.add_option(kMessage, options.message)->required();
  verify.add_option("PUBLIC_KEY", options.public_key)->required();
  verify.add_option("PROOF", options.proof)->required();
}

}  // namespace

void add_crypto(Commands& commands) {
  Command& crypto = commands.noun("crypto", "keys, ciphertexts, signatures and proofs for the privacy contracts");
  add_paillier_verbs({commands, crypto, "paillier", "numbers that can be added while they are encrypted"});
  add_group_signature_verbs(
      {commands, crypto, "group", "signatures that hide the member from all but the group's manager"});
  add_ring_verbs({commands, crypto, "ring", "FISCO BCOS's ring signatures, which do not hide the signer"});
  add_zkp_verbs({commands, crypto, "zkp", "commitments, and zero-knowledge proofs about them"});
  add_vrf_verbs({commands, crypto, "vrf", "random values that others can verify"});
}

}  // namespace hanse::cli
