// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reading and writing single keys, their metadata and their history.
import { openEnvelope } from '../wire/transactions.mjs';
import { each, hex, namespacesOf } from './shapes.mjs';

const put = (key, value) => ({ type: 'PUT_STATE', key, value });

async function historyFacts(suite) {
  const steps = [];
  steps.push(await suite.given('created', [['put', 'story', '1']]));
  await suite.prepare('an invalid write', () => suite.commit([['put', 'story', 'invalid']], { orgs: [suite.org1] }));
  steps.push(await suite.given('deleted', [['delete', 'story']]));
  steps.push(await suite.given('created again', [['put', 'story', '2'], ['put', 'story', '3']], { time: Date.now() - 60_000 }));
  await suite.given('annotated', [['setMetadata', 'story', 'note', 'n']]);
  const history = async (key, options) => (await suite.run([['history', key]], options))[0];
  await suite.facts({
    'history is newest first, of valid writes only': async () => (await history('story')).rows.map(row => ({ ...row, timeMs: undefined })),
    'history has the times that the clients gave': async () => {
      const times = steps.map(({ envelope }) => openEnvelope(envelope).timestamp).map(({ seconds, nanos }) => seconds * 1000 + nanos / 1e6);
      return (await history('story')).rows.reverse().map((row, i) => row.timeMs === times[i]);
    },
    'history of a key that was never written': () => history('never'),
    'history of a key that only begins like another': () => history('stor'),
    'history belongs to one chaincode': () => history('story', { chaincode: 'either' }),
    'history reads nothing, and writes may follow': () => suite.simulate([['history', 'never'], ['put', 'k', 'v']]),
  });
}

export async function gather(suite) {
  const { org2 } = suite;
  const after = async (writes, reads) => [await suite.commit(writes), await suite.run(reads, { org: org2 })];
  const bytes = async operations => hex(namespacesOf(await suite.process(operations)).find(one => one.namespace === 'probe').rwset);

  await suite.facts({
    ...each('', {
      'get': [['get', 'a']],
      'get of an absent key': [['get', 'never']],
      'get of an empty key': [['get', '']],
      'reads are sorted and counted once': [['get', 'c'], ['get', 'a'], ['get', 'c']],
      'put': [['put', 'k', 'v']],
      'put of an empty key': [['put', '', 'v']],
      'put of an empty value': [['put', 'a', '']],
      'the last put counts': [['put', 'k', '1'], ['put', 'k', '2']],
      'writes are sorted by their bytes': [['put', '\u{10000}', '5'], ['put', '\uffff', '4'], ['put', 'a', '3'], ['put', 'Z', '2'], ['put', '\0x\0', '1']],
      'get does not see a put': [['put', 'a', 'new'], ['put', 'k', 'new'], ['get', 'a'], ['get', 'k']],
      'get does not see a delete': [['delete', 'a'], ['get', 'a']],
      'delete of an absent key': [['delete', 'never']],
      'delete after put': [['put', 'k', 'v'], ['delete', 'k']],
      'put after delete': [['delete', 'k'], ['put', 'k', 'v']],
      'get of many keys': [['getMany', ['c', 'never', 'a', 'c']]],
      'get of no keys': [['getMany', []]],
      'a batch of writes': [['batch', put('y', '1'), { type: 'DEL_STATE', key: 'a' }, put('x', '2'), put('y', '3'), { type: 'PUT_STATE_METADATA', key: 'b', name: 'note', value: 'n' }]],
      'an empty batch': [['batch']],
      'a batch with a record of no type': [['batch', put('x', '1'), { key: 'y', value: '2' }, put('z', '3')]],
      'a batch with a purge of a public key': [['batch', { type: 'PURGE_PRIVATE_DATA', key: 'a' }]],
      'metadata of a key that has none': [['metadata', 'a']],
      'metadata of an absent key': [['metadata', 'never']],
      'set metadata': [['setMetadata', 'a', 'note', 'n']],
      'set two entries of metadata': [['setMetadata', 'a', 'second', '2'], ['setMetadata', 'a', 'first', '1']],
      'set metadata to nothing': [['setMetadata', 'a', 'note', '']],
    }, operations => suite.simulate(operations)),
    'the bytes of writes': () => bytes([['put', 'k', 'v'], ['delete', 'd'], ['setMetadata', 'm', 'note', 'n']]),
    'the bytes of a read of an absent key': () => bytes([['get', 'never']]),
    'the bytes of an empty range': () => bytes([['range', 'never', 'never2']]),
    'any bytes are a value': () => after([['put', 'binary', { hex: '00ff80' }]], [['get', 'binary']]),
    'any text is a key': () => after([['put', '\0a\0ü\0', '1'], ['put', '_x', '2'], ['put', 'k'.repeat(5000), '3']], [['getMany', ['\0a\0ü\0', '_x', 'k'.repeat(5000)]]]),
    'a value of 5 MB': () => after([['fill', 'large', 5_000_000]], [['size', 'large']]),
    'a batch of 1500 writes': () => after([['batch', ...Array.from({ length: 1500 }, (_, i) => put(`many${i}`, String(i)))]], [['getMany', ['many0', 'many1499']]]),
    'a deleted key has no version': async () => {
      await suite.given('written', [['put', 'gone', '1'], ['put', 'emptied', '1']]);
      await suite.given('removed', [['delete', 'gone'], ['put', 'emptied', '']]);
      return suite.simulate([['get', 'gone'], ['get', 'emptied']]);
    },
    'chaincodes of one package have their own keys': () => suite.simulate([['get', 'a']], { chaincode: 'either' }),
    'metadata keeps the value and changes the version': async () => {
      await suite.given('valued', [['put', 'noted', '1']]);
      await suite.given('noted', [['setMetadata', 'noted', 'note', 'n']]);
      return suite.simulate([['get', 'noted'], ['metadata', 'noted']]);
    },
    'set metadata where there is some': () => suite.simulate([['setMetadata', 'noted', 'other', 'o']]),
    'put keeps the metadata': () => after([['put', 'noted', '2']], [['get', 'noted'], ['metadata', 'noted']]),
    'new metadata takes the place of all the old': () => after([['setMetadata', 'noted', 'other', 'o']], [['metadata', 'noted']]),
    'delete removes the metadata': async () => [await suite.commit([['delete', 'noted']]), ...await after([['put', 'noted', '3']], [['metadata', 'noted']])],
    'metadata alone makes no key': async () => [await suite.commit([['setMetadata', 'hollow', 'note', 'n']]), await suite.simulate([['metadata', 'hollow']])],
    'put and metadata together': () => after([['put', 'both', '1'], ['setMetadata', 'both', 'note', 'n']], [['get', 'both'], ['metadata', 'both']]),
    'delete and metadata together': () => after([['delete', 'both'], ['setMetadata', 'both', 'note', 'm']], [['get', 'both'], ['metadata', 'both']]),
  });
  await historyFacts(suite);
}
