// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Calls of Ethereum's precompiled contracts: inputs that are good, and the same cut, lengthened or with a byte changed.
const hex = text => Uint8Array.from(Buffer.from(text.replace(/\s/g, ''), 'hex'));
const word = value => BigInt(value).toString(16).padStart(64, '0');
const bn254 = { x: 1, y: 2 };

const good = [
  [1, hex('456e9aea5e197a1f1af7a3e85a3212fa4049a3ba34c2289b4c860fc0b0c64ef3' + word(28) +
    '9242685bf161793cc25603c231bc2f568eb630ea16aa137d2664ac8038825608' + '4f8ae3bd7535248d0bd448298cc2e2071e56992d0774dc340c368ae950852ada')],
  [2, hex('616263')], [3, hex('616263')], [4, hex('00112233445566778899')],
  [5, hex(word(1) + word(2) + word(1) + '03' + 'ffff' + 'fb')], [5, hex(word(32) + word(32) + word(32) + word(7) + word(0x10001) + word((1n << 255n) - 19n))],
  [6, hex(word(bn254.x) + word(bn254.y) + word(bn254.x) + word(bn254.y))], [7, hex(word(bn254.x) + word(bn254.y) + word(9))], [8, hex('')],
  [9, hex('0000000c' + '48c9bdf267e6096a3ba7ca8485ae67bb2bf894fe72f36e3cf1361d5f3af54fa5d182e6ad7f520e511f6c3e2b8c68059b6bbd41fbabd9831f79217e1319cde05b' +
    '61626300'.padEnd(256, '0') + '0300000000000000' + '0000000000000000' + '01')],
  [11, new Uint8Array(256)], [12, new Uint8Array(160)], [13, new Uint8Array(512)], [15, new Uint8Array(384)], [16, new Uint8Array(64)], [17, new Uint8Array(128)],
  [10, new Uint8Array(192)],
  [256, hex('bb5a52f42f9c9261ed4361f59422a1e30036e7c32b270c8807a419feca605023' + '2ba3a8be6b94d5ec80a6d9d1190a436effe50d85a1eee859b8cc6af9bd5c2e18' +
    '4cd60b855d442f5b3c7b11eb6c4e0ae7525fe710fab9aa7c77a67f79e6fadd76' + '2927b10512bae3eddcfe467828128bad2903269919f7086069c8c4df6c732838' +
    'c7787964eaac00e5921fb1498a60f4606766b3d9685001558d1a974e7341513e')],
];

export function precompileCall(random) {
  const [address, bytes] = random.pick(good);
  const input = Uint8Array.from(bytes);
  if (random.chance(20) && input.length) input[random.below(input.length)] ^= 1 << random.below(8);
  if (address === 9) input[0] = input[1] = 0;                    // a number of rounds that ends
  return { address, input: random.chance(90) ? input : input.subarray(0, random.below(input.length + 1)) };
}
