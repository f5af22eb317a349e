// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/chain/node_request.hpp"

#include <gtest/gtest.h>

#include "crypto/x509/x509.hpp"

namespace hanse::admin {
namespace {

KeyPair key(Suite suite, std::uint8_t last) {
  SecretKey secret;
  secret.bytes.back() = last;
  return KeyPair::from_secret(suite, secret).value();
}

struct Asking {
  NodeRequest request{.chain_id = "chain0",
                      .organisation = "bank-a",
                      .node = "node0",
                      .address = "node.bank-a.example:30300",
                      .time_ms = 1'700'000'000'000,
                      .groups = {},
                      .authority = x509::create_authority("bank-a-ca", x509::Validity::days(1))->certificate};
  std::vector<GroupKeys> keys;

  Asking() {
    for (const Suite suite : {Suite::standard, Suite::sm}) {
      const GroupKeys& own = keys.emplace_back(key(suite, 1), key(suite, 2));
      request.groups.push_back({.id = suite == Suite::sm ? "group1" : "group0",
                                .suite = suite,
                                .node = own.node.public_key,
                                .governor = address_of(suite, own.governor.public_key)});
    }
  }
  std::string text() const { return sign_request(request, keys).value(); }
};

TEST(NodeRequest, SaysWhatWasAsked) {
  const Asking asking;
  const auto read = read_request(asking.text(), "a.request");
  ASSERT_TRUE(read) << read.error().text;
  EXPECT_EQ(*read, asking.request);
}

TEST(NodeRequest, MeansTheSameWhoeverSavedIt) {
  const Asking asking;
  std::string text = asking.text(), windows = "\xef\xbb\xbf";
  for (const char c : text) windows += c == '\n' ? "\r\n" : std::string(1, c);
  EXPECT_EQ(read_request(windows, "a.request").value(), asking.request);
  text.insert(0, "# from the post of Monday\n\n");
  EXPECT_EQ(read_request(text + "\n\n", "a.request").value(), asking.request);
}

// Whatever is changed on the way: names, address, keys, signatures, certificate.
TEST(NodeRequest, IsRefusedWithAnyOtherCharacter) {
  const std::string good = Asking().text();
  const std::size_t certificate = good.find("-----BEGIN");
  std::size_t refused = 0;
  for (std::size_t at = 0; at < good.size(); ++at) {
    const char c = good[at];
    if (std::isalnum(static_cast<unsigned char>(c)) == 0) continue;
    std::string changed = good;
    // The last digit of base 64 has bits that nobody reads: those that count differ in these.
    if (at >= certificate) changed[at] = c <= '9' || c >= 'w' ? 'a' : '1';
    else changed[at] = c == '1' ? '2' : '1';
    const auto read = read_request(changed, "a.request");
    EXPECT_FALSE(read) << "at " << at << ": " << good.substr(at, 20);
    refused += !read;
  }
  EXPECT_GT(refused, 1'000u);
}

TEST(NodeRequest, NamesNoKeyOfAnother) {
  Asking asking;
  const Address stranger = address_of(Suite::standard, key(Suite::standard, 7).public_key);
  asking.request.groups[0].governor = stranger;
  EXPECT_EQ(sign_request(asking.request, asking.keys).error().code, Code::bad_signature);
  Asking another;
  another.request.groups[1].node = key(Suite::sm, 7).public_key;
  EXPECT_EQ(sign_request(another.request, another.keys).error().code, Code::bad_signature);
}

TEST(NodeRequest, CarriesNothingThatElsewhereMeansMore) {
  const auto refusal = [](auto change) {
    Asking asking;
    change(asking.request);
    const auto text = sign_request(asking.request, asking.keys);
    return text ? std::string() : text.error().text;
  };
  for (const char* address : {"10.0.0.1", "a,b:30300", "\x1b[2J:1", "a b:1", ":1", "a:0"})
    EXPECT_NE(refusal([&](NodeRequest& request) { request.address = address; }), "") << address;
  for (const char* name : {"", "../up", ".hidden", "-option", "two words"})
    EXPECT_NE(refusal([&](NodeRequest& request) { request.organisation = name; }), "") << name;
  EXPECT_NE(refusal([&](NodeRequest& request) { request.groups[0].id = "../up"; }), "");
  EXPECT_NE(refusal([&](NodeRequest& request) {
              request.authority = x509::create_authority("bank-b-ca", x509::Validity::days(1))->certificate;
            }).find("self-signed CA certificate of bank-a"),
            std::string::npos);
}

TEST(NodeRequest, IsWholeOrNone) {
  const std::string good = Asking().text();
  for (const std::size_t size : {std::size_t{0}, good.size() / 4, good.size() / 2, good.size() - 30})
    EXPECT_FALSE(read_request(good.substr(0, size), "a.request")) << size;
  EXPECT_FALSE(read_request(good + good, "a.request"));
}

}  // namespace
}  // namespace hanse::admin
