// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/payment_id.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"
#include "protocol/transactions/fisco2_transaction.hpp"

namespace hanse {
namespace {

TEST(PaymentId, HasOneSpelling) {
  for (const char* text : {"INV 17", " INV 17 ", R"("INV 17")", R"( " INV 17" )", R"("\"INV 17\"")"})
    EXPECT_EQ(parse_payment_id(text).value(), "INV 17") << text;
  for (const char* text : {R"("a)", R"("a"b")", R"("a\b")", R"(a")"}) EXPECT_EQ(parse_payment_id(text).value(), text);
  for (const std::string& text : {std::string(), std::string(R"("")"), std::string("a\n"), std::string(129, 'a')})
    EXPECT_FALSE(parse_payment_id(text)) << text;
}

TEST(PaymentId, SurvivesSigningInEveryEncoding) {
  const KeyPair key = KeyPair::generate(Suite::standard);
  for (const std::uint64_t deadline_s : {0, 1'800'000'000}) {
    const PaymentTag tag{payment_key(Suite::standard, "INV-17"), deadline_s};
    Transaction web3{.type = 2, .to = Address{{1}}, .chain_id = 1};
    Transaction native{.kind = TransactionKind::native, .type = 1, .to = Address{{1}}, .nonce_text = "12345"};
    add_payment_tag(tag, web3);
    add_payment_tag(tag, native);
    const Fisco2Fields old{.to = *native.to, .chain_id = 1, .group_id = 1, .extra_data = as_bytes(native.nonce_text)};
    for (const EncodedTransaction& encoded :
         {EncodedTransaction{web3.kind, sign_web3_transaction(key, web3)},
          EncodedTransaction{native.kind, sign_native_transaction(key, native, "chain", "group")},
          EncodedTransaction{native.kind, sign_fisco2_transaction(key, old)}})
      EXPECT_EQ(payment_tag_of(decode_transaction(Suite::standard, encoded).value()).value(), tag);
  }
}

TEST(PaymentId, AMalformedTagIsAnError) {
  const AccessListEntry id{kPaymentIdAddress, {Hash{{1}}}};
  for (const std::vector<AccessListEntry>& list : {std::vector<AccessListEntry>{id, id},
                                                   {{kPaymentIdAddress, {}}},
                                                   {{kPaymentDeadlineAddress, {Hash()}}},
                                                   {id, {kPaymentDeadlineAddress, {Hash{{1}}}}}})
    EXPECT_FALSE(payment_tag_of(list));
  for (const char* nonce : {"payment-id:", "payment-id:1:0", "payment-id::0:", "payment-id:1::", "payment-id:0x1:0:"})
    EXPECT_FALSE(payment_tag_of(Transaction{.kind = TransactionKind::native, .nonce_text = nonce})) << nonce;
}

TEST(PaymentId, TheDigestCoversTheDocumentedBytes) {
  const Transaction tx{.to = Address{{1}}, .value = U256(2), .input = {3}};
  const std::string bytes = "000014" + to_hex(*tx.to) + to_hex(tx.value.to_be()) + "03";
  EXPECT_EQ(payment_digest(Suite::standard, tx), keccak256(from_hex(bytes).value()));
}

}  // namespace
}  // namespace hanse
