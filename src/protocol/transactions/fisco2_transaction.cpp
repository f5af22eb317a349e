// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/transactions/fisco2_transaction.hpp"

#include <limits>

#include "codec/rlp.hpp"
#include "protocol/transactions/tars_native.hpp"

namespace hanse {
namespace {

constexpr std::uint8_t kFirstListByte = 0xc0, kEvenV = 27;
constexpr std::size_t kScalarSize = 32, kKeySize = 64;
constexpr std::size_t kEcdsaSize = 2 * kScalarSize + 1, kSm2Size = 2 * kScalarSize + kKeySize;

// `v` is 27 or 28 for ECDSA, and the public key for SM2.
Bytes read_signature(rlp::Reader& in) {
  const BytesView v = in.read_bytes();
  Bytes signature;
  append(signature, in.read_u256().to_be());
  append(signature, in.read_u256().to_be());
  if (v.size() == 1 && (v[0] == kEvenV || v[0] == kEvenV + 1)) {
    signature.push_back(static_cast<std::uint8_t>(v[0] - kEvenV));
  } else if (v.size() > 1 && v.size() <= kKeySize) {
    signature.resize(kSm2Size - v.size());
    append(signature, v);
  } else {
    in.fail(Code::bad_encoding, "v must be 27, 28 or an SM2 public key");
  }
  return signature;
}

Bytes signed_items(const Fisco2Fields& fields) {
  Bytes items;
  rlp::put_uint(items, fields.nonce);
  rlp::put_uint(items, fields.gas_price);
  rlp::put_uint(items, fields.gas);
  rlp::put_uint(items, fields.block_limit);
  rlp::put_bytes(items, fields.to);
  rlp::put_uint(items, fields.value);
  rlp::put_bytes(items, fields.input);
  rlp::put_uint(items, fields.chain_id);
  rlp::put_uint(items, fields.group_id);
  rlp::put_bytes(items, fields.extra_data);
  return items;
}

Bytes list_of(BytesView items) {
  Bytes list;
  rlp::put_list(list, items);
  return list;
}

Bytes with_signature(Bytes items, BytesView signature) {
  if (signature.size() == kEcdsaSize) rlp::put_uint(items, std::uint64_t{kEvenV} + signature.back());
  else rlp::put_bytes(items, signature.last(kKeySize));
  rlp::put_uint(items, U256::from_be(signature.first(kScalarSize)));
  rlp::put_uint(items, U256::from_be(signature.subspan(kScalarSize, kScalarSize)));
  return list_of(items);
}

}  // namespace

// Tars can write any tag in a long form, whose first byte is that of an RLP list.
bool has_fisco2_encoding(BytesView encoded) {
  if (encoded.empty() || encoded[0] < kFirstListByte) return false;
  const auto wire = tars::decode<native::Transaction>(encoded);
  return !wire || wire->data.nonce.empty();
}

Result<Fisco2Fields> decode_fisco2_fields(BytesView encoded) {
  rlp::Reader in(encoded);
  in.enter_list();
  // The members of a braced list are evaluated in order.
  Fisco2Fields fields{.nonce = in.read_u256(),
                      .gas_price = in.read_u256(),
                      .gas = in.read_u256(),
                      .block_limit = in.read_u64(),
                      .to = in.read_bytes(),
                      .value = in.read_u256(),
                      .input = in.read_bytes(),
                      .chain_id = in.read_u256(),
                      .group_id = in.read_u256(),
                      .extra_data = in.read_bytes(),
                      .signature = read_signature(in)};
  in.leave_list();
  in.finish();
  if (in.failed()) return fail(Code::malformed, "invalid FISCO BCOS 2.x transaction: {}", in.error().text);
  if (!fields.to.empty() && fields.to.size() != Address::kSize)
    return fail(Code::malformed, "`to` must be an address or empty");
  if (fields.block_limit > std::numeric_limits<BlockNumber>::max())
    return fail(Code::malformed, "the block limit {} is out of range", fields.block_limit);
  return fields;
}

Result<UnverifiedTransaction> parse_fisco2_transaction(Suite suite, BytesView encoded) {
  Fisco2Fields fields = TRY(decode_fisco2_fields(encoded));
  if (fields.signature.size() != (suite == Suite::sm ? kSm2Size : kEcdsaSize))
    return fail(Code::invalid_signature, "this group requires {} signatures", suite == Suite::sm ? "SM2" : "ECDSA");
  Bytes items = signed_items(fields);
  UnverifiedTransaction parsed{.signed_bytes = list_of(items)};
  Transaction& tx = parsed.tx;
  tx.kind = TransactionKind::native;
  if (!fields.to.empty()) tx.to = Address::of(fields.to);
  tx.chain_text = fields.chain_id.to_decimal();
  tx.group_text = fields.group_id.to_decimal();
  tx.nonce_text = fields.nonce.to_decimal();
  tx.block_limit = static_cast<BlockNumber>(fields.block_limit);
  tx.value = fields.value;
  tx.input = to_bytes(fields.input);
  tx.encoded = with_signature(std::move(items), fields.signature);
  // Restored zeros must not turn it into something that a later decoding reads differently or rejects.
  if (tx.encoded.size() > kTransactionBytesMax || !has_fisco2_encoding(tx.encoded))
    return fail(Code::malformed, "the SM2 public key of this transaction must have all 64 bytes");
  parsed.signature = std::move(fields.signature);
  return parsed;
}

Bytes sign_fisco2_transaction(const KeyPair& key, const Fisco2Fields& fields) {
  Bytes items = signed_items(fields);
  const Bytes signature = sign(key, hash_of(key.suite, list_of(items)));
  return with_signature(std::move(items), signature);
}

}  // namespace hanse
