// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The stories of the templates that keep facts.
import { deepEqual, rejects } from 'node:assert/strict';
import { ethers } from '../../e2e/harness/chain.mjs';
import { ann, bob, cai, dan, equal, hashOf, hour } from './chain.mjs';

export async function Greeter({ deploy, send, refuses }) {
  const greeter = await deploy('Greeter');
  equal(await greeter.greeting(), 'Hello, Hanse!');
  deepEqual(await send(bob, greeter.setGreeting, '你好'), { Greeted: [bob, '你好'] });
  await refuses('the greeting is empty', bob, greeter.setGreeting, '');
  equal(await greeter.greeting(), '你好');
}

export async function Evidence({ deploy, send, refuses }) {
  const evidence = await deploy('Evidence'), hash = hashOf('lease');
  equal(await evidence.isComplete(ann, hash), false);
  await send(dan, evidence.submit, hash, 'a rival claim', []);
  await refuses('InvalidSigner', ann, evidence.submit, hash, 'lease', [bob, bob]);
  await send(ann, evidence.submit, hash, 'lease', [bob, cai]);
  await refuses('AlreadySubmitted', ann, evidence.submit, hash, 'lease', []);
  await send(bob, evidence.sign, ann, hash);
  await refuses('SignatureNotAwaited', bob, evidence.sign, ann, hash);
  await refuses('SignatureNotAwaited', dan, evidence.sign, ann, hash);
  equal(await evidence.isComplete(ann, hash), false);
  await send(cai, evidence.sign, ann, hash);
  equal(await evidence.isComplete(ann, hash), true);
}

export async function Traceability({ deploy, send, refuses }) {
  const trace = await deploy('Traceability');
  await refuses('NotProducer', bob, trace.register, 'tea-1', 'picked');
  await send(ann, trace.setProducer, bob, true);
  await send(bob, trace.register, 'tea-1', 'picked');
  await refuses('BatchExists', bob, trace.register, 'tea-1', 'picked');
  await send(bob, trace.ship, 'tea-1', cai);
  await refuses('NotRecipient', dan, trace.accept, 'tea-1', 'taken');
  await send(cai, trace.accept, 'tea-1', 'stored');
  await refuses('NotHolder', bob, trace.record, 'tea-1', 'dried');
  await send(cai, trace.record, 'tea-1', 'packed');
  await send(bob, trace.recall, 'tea-1', 'damp');
  await refuses('BatchRecalled', cai, trace.ship, 'tea-1', dan);
  const steps = Array.from(await trace.history('tea-1'), step => [step.by, step.note]);
  deepEqual(steps, [[bob, 'picked'], [cai, 'stored'], [cai, 'packed'], [bob, 'damp']]);
}

export async function Credentials({ deploy, send, refuses, now, wait }) {
  const [unknown, valid, expired, revoked, notAccredited] = [0n, 1n, 2n, 3n, 4n];
  const registry = await deploy('Credentials'), diploma = hashOf('diploma'), licence = hashOf('licence');
  await refuses('NotAccredited', bob, registry.issue, diploma, cai, 0);
  await send(ann, registry.setAccredited, bob, true);
  await send(bob, registry.issue, diploma, cai, 0);
  await send(bob, registry.issue, licence, cai, await now() + hour);
  deepEqual([await registry.verify(bob, licence, cai), await registry.verify(bob, licence, dan)], [valid, unknown]);
  await wait(2 * hour);
  deepEqual([await registry.verify(bob, diploma, cai), await registry.verify(bob, licence, cai)], [valid, expired]);
  await refuses('NothingToRevoke', dan, registry.revoke, licence, 'forged');
  await send(bob, registry.revoke, licence, 'forged');
  await refuses('AlreadyIssued', bob, registry.issue, licence, cai, 0);
  await send(ann, registry.setAccredited, bob, false);
  deepEqual([await registry.verify(bob, diploma, cai), await registry.verify(bob, licence, cai)], [notAccredited, revoked]);
}

export async function QuorumOracle({ deploy, send, refuses, fails }) {
  await fails('InvalidQuorum', deploy('QuorumOracle', [ann, bob, cai, dan], 2));
  const oracle = await deploy('QuorumOracle', [ann, bob, cai], 2);
  await refuses('NotReporter', dan, oracle.report, 'frost', -4);
  await send(ann, oracle.report, 'frost', -4);
  await refuses('AlreadyReported', ann, oracle.report, 'frost', -4);
  await send(bob, oracle.report, 'frost', 9);
  await fails('NoAnswer', oracle.answerTo('frost'));
  deepEqual((await send(cai, oracle.report, 'frost', -4)).Answered, ['frost', -4n]);
  equal((await oracle.answerTo('frost')).value, -4n);
}

export async function AssetTable({ deploy, send, refuses, fails }) {
  const assets = await deploy('AssetTable', 'assets');
  const heldBy = async holder => Array.from(await assets.heldBy(holder, 0, 10), row => row.key);
  await fails('TableRefused', deploy('AssetTable', 'assets'));
  await refuses('NotRegistrar', bob, assets.add, 'a1', 'crane', 'Riga');
  await send(ann, assets.add, 'a1', 'crane', 'Riga');
  await send(ann, assets.add, 'a2', 'barge', 'Riga');
  await refuses('TableRefused', ann, assets.add, 'a1', 'crane', 'Visby');
  deepEqual(await heldBy('Riga'), ['a1', 'a2']);
  await send(ann, assets.reassign, 'a1', 'Visby');
  deepEqual([...await assets.get('a1')], ['crane', 'Visby']);
  await send(ann, assets.remove, 'a2');
  await fails('UnknownAsset', assets.get('a2'));
  deepEqual([await heldBy('Riga'), await heldBy('Visby')], [[], ['a1']]);

  const table = new ethers.Contract(await assets.table(), ['function remove(string) returns (int32)']);
  await rejects(send(bob, table.remove, 'a1'), /belongs to/);
}
