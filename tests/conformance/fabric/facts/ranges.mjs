// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Range queries: their batches, pages and records in the read set, and the phantoms that validation finds with these.
import { decode, encode, kvrwset, make, sha256 } from '../wire/messages.mjs';
import { each, namespacesOf } from './shapes.mjs';

const kIn = { chaincode: 'ranges' }, kLast = '\u{10ffff}';
const numbered = (prefix, i) => `${prefix}${String(i).padStart(4, '0')}`;
const keys = (prefix, count) => Array.from({ length: count }, (_, i) => numbered(prefix, i));
const composite = (...parts) => `\0${parts.join('\0')}\0`;
const kKeys = [composite('car', 'blue', '1'), composite('car', 'blue', '2'), composite('car', 'red', '3'), composite('cart', '4'),
  'a', 'b', 'c', 'd', 'e', ...keys('n', 2700), 'y', 'z'];
const upTo = count => ['range', numbered('n', 0), numbered('n', count)];

const chunks = (list, size) => Array.from({ length: Math.ceil(list.length / size) }, (_, i) => list.slice(i * size, (i + 1) * size));

// A leaf holds 51 reads, and a node 51 leaves; a last leaf that stands alone moves up unhashed.
function summaryOf(reads) {
  const leaves = chunks(reads, 51).map(kvReads => sha256(encode(kvrwset.QueryReads, { kvReads })));
  return leaves.length <= 50 ? leaves : chunks(leaves, 51).map(group => (group.length === 1 ? group[0] : sha256(...group)));
}

function phantomFacts(suite) {
  let round = 0;
  // The keys 1, 3 and 5 are there when `query` is endorsed; then `change` is committed, and then the query.
  async function race(query, change) {
    const key = suffix => `p${round}:${suffix}`;
    round++;
    const endorsed = await suite.endorsed(query(key), kIn);
    await suite.given('change', change(key), kIn);
    return (await suite.order(endorsed)).code;
  }
  const scan = key => [['range', key(1), key(6)], ['put', 'result', '1']];
  const table = {
    'a key is added inside': [scan, key => [['put', key(2), 'v']]],
    'a key is added after the last one found': [scan, key => [['put', key(55), 'v']]],
    'a key is added at the end, which is outside': [scan, key => [['put', key(6), 'v']]],
    'a key is deleted': [scan, key => [['delete', key(3)]]],
    'a key is written with the same value': [scan, key => [['put', key(3), 'v']]],
    'a key gets metadata': [scan, key => [['setMetadata', key(3), 'note', 'n']]],
    'a key is added to an empty range': [key => [['range', key(7), key(9)], ['put', 'result', '1']], key => [['put', key(8), 'v']]],
    'a key is added inside, and the query writes nothing': [key => [['range', key(1), key(6)]], key => [['put', key(2), 'v']]],
    'a key is added inside a page': [key => [['range', key(1), key(6), { pageSize: 2 }]], key => [['put', key(2), 'v']]],
    'a key is added beyond what was fetched': [() => [upTo(300)], () => [['put', 'n0200x', 'v']]],
    'a key is added within a summary': [() => [upTo(300)], () => [['put', 'n0070x', 'v']]],
  };
  const seeds = Object.keys(table).flatMap((_, i) => [1, 3, 5].map(suffix => ['put', `p${i + 1}:${suffix}`, 'v']));
  return { seeds, facts: each('before the commit ', table, row => race(...row)) };
}

export async function gather(suite) {
  const phantoms = phantomFacts(suite);
  const filled = await suite.given('keys', [['batch', ...kKeys.map(key => ({ type: 'PUT_STATE', key, value: 'v' }))], ...phantoms.seeds], kIn);
  async function isSummarised(count) {
    const { rwset } = namespacesOf(await suite.process([upTo(count), ['drain']], kIn)).find(one => one.namespace === 'ranges');
    const { maxLevel, maxLevelHashes } = decode(kvrwset.KVRWSet, rwset).rangeQueriesInfo[0].readsMerkleHashes;
    const version = make(kvrwset.Version, { blockNum: filled.number, txNum: filled.index });
    const expected = summaryOf(keys('n', count).map(key => make(kvrwset.KVRead, { key, version })));
    return { maxLevel, hashes: maxLevelHashes.length, recomputed: Buffer.concat(maxLevelHashes).equals(Buffer.concat(expected)) };
  }

  await suite.facts({
    ...each('', {
      'the end is outside': [['range', 'b', 'd']],
      'bounds that are no keys': [['range', 'aa', 'cc']],
      'an empty start takes in composite keys': [['range', '', 'b']],
      'a start of U+0001 leaves them out': [['range', '\x01', 'b']],
      'an empty end': [['range', 'y', '']],
      'an empty range': [['range', 'f', 'g']],
      'equal bounds': [['range', 'b', 'b']],
      'an end before the start': [['range', 'd', 'b']],
      'a partial composite key': [['range', composite('car'), composite('car') + kLast]],
      'a composite key with one attribute': [['range', composite('car', 'blue'), composite('car', 'blue') + kLast]],
      'a range does not see writes of its transaction': [['put', 'bb', 'new'], ['delete', 'b'], ['range', 'b', 'd']],
      'two ranges keep their order': [['range', 'd', 'e'], ['range', 'a', 'b']],
      'the same range twice': [['range', 'a', 'b'], ['range', 'a', 'b']],
      'a key is read alone and in a range': [['get', 'a'], ['range', 'a', 'b']],
      '50 keys': [upTo(50)],
      '51 keys': [upTo(51)],
      '100 keys': [upTo(100)],
      '101 keys': [upTo(101), ['next']],
      '250 keys': [upTo(250), ['next'], ['next']],
      'a query that is left after one batch': [upTo(250)],
      'a query that is closed after two batches': [upTo(250), ['next'], ['close']],
      'next after the end': [['range', 'a', 'b'], ['next']],
      'next after close': [upTo(250), ['close'], ['next']],
      'next of an unknown query': [['next', 'unknown']],
      'close after the end': [['range', 'a', 'b'], ['close']],
      'close of an unknown query': [['close', 'unknown']],
      'a first page': [['range', 'a', 'f', { pageSize: 2 }]],
      'a page from a bookmark': [['range', 'a', 'f', { pageSize: 2, bookmark: 'c' }]],
      'a last page that is short': [['range', 'a', 'f', { pageSize: 2, bookmark: 'e' }]],
      'a last page that is full': [['range', 'a', 'e', { pageSize: 2, bookmark: 'c' }]],
      'a last page with an empty end': [['range', 'y', '', { pageSize: 5 }]],
      'an empty page': [['range', 'f', 'g', { pageSize: 2 }]],
      'a bookmark before the start': [['range', 'c', 'f', { pageSize: 2, bookmark: 'a' }]],
      'a bookmark beyond the end': [['range', 'a', 'c', { pageSize: 2, bookmark: 'd' }]],
      'a page of 150 keys is one message': [[...upTo(250), { pageSize: 150 }]],
      'a page of size 0': [['range', 'a', 'c', { pageSize: 0 }]],
      'a page of size 0 with a bookmark': [['range', 'a', 'd', { pageSize: 0, bookmark: 'b' }]],
      'a page of negative size': [['range', 'a', 'c', { pageSize: -1 }]],
      'a page of composite keys': [['range', composite('car'), composite('car') + kLast, { pageSize: 2 }]],
      'next after a page': [['range', 'a', 'f', { pageSize: 2 }], ['next']],
      'writes after a page': [['range', 'a', 'b', { pageSize: 2 }], ['put', 'k', 'v'], ['delete', 'k'], ['setMetadata', 'k', 'note', 'n']],
      'a page after a write': [['put', 'k', 'v'], ['range', 'a', 'b', { pageSize: 2 }]],
    }, operations => suite.simulate(operations, kIn)),
    ...each('the summary of ', { '51 keys': 51, '250 keys': 250, '2550 keys': 2550, '2551 keys': 2551, '2602 keys': 2602, '2700 keys': 2700 }, isSummarised),
    'a summary that still holds is valid': () => suite.commit([upTo(2700), ['drain'], ['put', 'result', '1']], kIn),
    ...phantoms.facts,
  });
}
