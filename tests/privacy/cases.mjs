// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A case (README.md) as a call of a built-in contract, and the bytes that it must answer.
import { assert, ethers, post, sleep } from '../e2e/harness/chain.mjs';

const coder = ethers.AbiCoder.defaultAbiCoder();
const flag = (code, answer) => coder.encode(['int32', 'bool'], [answer === 'yes' ? 0 : code, answer === 'yes']);
const sum = type => answer => (answer === 'no' ? coder.encode(['int256'], [-51600]) : coder.encode([type], [answer]));
const proof = name => [0x5100, name, 'bytes', answer => coder.encode(['bool'], [answer === 'yes'])];

// kind: [contract, function, type of its arguments, result]
const kinds = {
  paillier: [0x5003, 'paillierAdd', 'string', sum('string')],
  paillier_raw: [0x5003, 'paillierAdd', 'bytes', sum('bytes')],
  group: [0x5004, 'groupSigVerify', 'string', answer => flag(-51700, answer)],
  ring: [0x5005, 'ringSigVerify', 'string', answer => flag(-51800, answer)],
  either: proof('verifyEitherEqualityProof'),
  knowledge: proof('verifyKnowledgeProof'),
  format: proof('verifyFormatProof'),
  sum: proof('verifySumProof'),
  product: proof('verifyProductProof'),
  equality: proof('verifyEqualityProof'),
  aggregate: [0x5100, 'aggregatePoint', 'bytes', answer => coder.encode(['int256', 'bytes'], answer === 'no' ? [-1, '0x'] : [0, answer])],
  vrf: [0x100a, 'curve25519VRFVerify', 'bytes', answer => coder.encode(['bool', 'uint256'], answer === 'no' ? [false, 0] : [true, answer])],
};
export const kindNames = Object.keys(kinds);

// By hand, because the coder takes longer for a long text than the node does for the whole call.
function encodeTexts(type, words) {
  const word = number => number.toString(16).padStart(64, '0');
  let heads = '', tails = '';
  for (const one of words) {
    const digits = type === 'bytes' ? one.slice(2) : Buffer.from(one).toString('hex');
    heads += word(32 * words.length + tails.length / 2);
    tails += word(digits.length / 2) + digits.padEnd(Math.ceil(digits.length / 64) * 64, '0');
  }
  return heads + tails;
}

export function callOf(line) {
  const [kind, answer, ...words] = line.split(' '), [contract, name, type, result] = kinds[kind];
  const selector = ethers.id(`${name}(${words.map(() => type)})`).slice(0, 10);
  return { kind, holds: answer !== 'no', call: { to: ethers.toBeHex(contract, 20), data: selector + encodeTexts(type, words) }, expected: result(answer) };
}

// Asks the node each case, and answers { kind: { right, wrong } }: how many held and how many did not.
export async function compare(url, lines) {
  const counts = {}, batchSize = 50;
  await sleep(100);  // an oracle blocks this program for minutes, and fetch has yet to notice that its idle connection was closed
  for (let from = 0; from < lines.length; from += batchSize) {
    const cases = lines.slice(from, from + batchSize).map(callOf);
    const batch = cases.map(({ call }, id) => ({ jsonrpc: '2.0', id, method: 'eth_call', params: [call, 'latest'] }));
    const replies = JSON.parse((await post(url, JSON.stringify(batch), 300_000)).text);
    assert(replies.length === cases.length, `a batch was answered with ${JSON.stringify(replies).slice(0, 200)}`);
    for (const { id, result, error } of replies) {
      assert(result === cases[id].expected, `the node answers ${result ?? error.message} to: ${lines[from + id]}`);
      (counts[cases[id].kind] ??= { right: 0, wrong: 0 })[cases[id].holds ? 'right' : 'wrong']++;
    }
  }
  return counts;
}
