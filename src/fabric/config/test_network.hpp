// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: a channel of the peer organisations A, B and C and the orderer organisation O, with real certificates.
#pragma once
#include "crypto/x509/x509.hpp"
#include "fabric/config/channel_config.hpp"
#include "fabric/config/genesis.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {

struct TestNetwork {
  TestNetwork() {
    for (const char name : {'A', 'B', 'C'}) plan.peers.push_back({add_organisation(name)});
    plan.orderer_msp = add_organisation('O');
    plan.consenters = {new_consenter(1)};
    add_organisation('X');
  }

  static BftConsenter new_consenter(std::uint32_t id) {
    const std::string pem = issue(x509::create_authority("ca", x509::Validity::days(1)).value()).certificate;
    return {id, "localhost", id, "O", pem, pem, pem};
  }

  ConfigPtr config() const { return ChannelConfig::from(genesis_block(plan)).value(); }

  ChannelPlan plan{"channel"};
  // 'A' is the administrator of A, and 'a' is an ordinary member. The organisation X is not in the channel.
  std::map<char, Signer> signers;

 private:
  static x509::Identity issue(const x509::Identity& ca) {
    return x509::issue(ca, "user", x509::Usage::node, x509::Validity::days(1)).value();
  }

  FabricMspConfig add_organisation(char name) {
    const std::string id(1, name);
    const x509::Identity ca = x509::create_authority("ca", x509::Validity::days(1)).value();
    const x509::Identity admin = issue(ca);
    const x509::Identity member = issue(ca);
    signers[name] = Signer::from(id, admin.certificate, admin.key).value();
    signers[static_cast<char>(name - 'A' + 'a')] = Signer::from(id, member.certificate, member.key).value();
    return {
        .name = id, .root_certs = {ca.certificate}, .admins = {admin.certificate}, .tls_root_certs = {ca.certificate}};
  }
};

}  // namespace hanse::fabric
