// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse migrate check --files`, on the history and on blocks that use features which Hanse lacks. No Fabric node needs to run.
import assert from 'node:assert/strict';
import { scenario } from '../harness/runner.mjs';
import { load } from '../fabric/channel.mjs';
import { nextBlock } from './forgery.mjs';
import { expectStatus } from './hanse-peer.mjs';

const { definitionWrites } = await load('differential/generator.mjs');
const { bytes, concat, encodeTransaction } = await load('differential/raw_transaction.mjs');
const { genesisLike } = await load('facts/genesis.mjs');
const { setValue } = await load('wire/configuration.mjs');
const { common, decode, encode, make, msp, peer } = await load('wire/messages.mjs');
const { chaincodePolicy, keyPolicy, or } = await load('wire/policies.mjs');

const kIdemixMspType = 1;
const kBlockerStatus = 3;

// Asserts that `migrate check` read the whole history and found no blocker.
export function expectClean(source, result) {
  const report = expectStatus(0, result);
  assert.deepEqual([report.first_block, report.height, report.transactions], [0, source.height, source.transactionCount()]);
  assert.deepEqual(report.findings.filter(finding => finding.severity !== 'warning'), []);
  assert.deepEqual(report.findings.filter(finding => ['idemix', 'plugin', 'lscc'].includes(finding.kind)), []);
}

function expectFinding(result, severity, kind, subject) {
  const { findings } = expectStatus(severity === 'blocker' ? kBlockerStatus : 0, result);
  const finding = findings.find(one => one.kind === kind && one.severity === severity);
  assert(finding, `no ${severity} of kind ${kind}: ${result.text}`);
  assert.match(finding.text, subject);
  assert(finding.remedy.length > 0, `the finding has no remedy: ${result.text}`);
}

// Returns the blocks with one more for each of the transactions, which are {chaincode, writes, signer, code}.
function extend({ channel, orgs, ordererOrg }, earlier, transactions) {
  const blocks = [...earlier];
  for (const { chaincode, writes, signer = orgs[0].admin, code = peer.TxValidationCode.VALID } of transactions) {
    const envelope = encodeTransaction({ channel, signer, endorsers: orgs.map(org => org.node), chaincode, namespaces: [{ name: chaincode, writes }] });
    blocks.push(nextBlock(blocks, ordererOrg.node, [envelope], { codes: [code] }));
  }
  return blocks;
}

function addIdemixOrg(root) {
  const group = make(common.ConfigGroup, { modPolicy: 'Admins', groups: {}, values: {}, policies: {} });
  const config = encode(msp.IdemixMSPConfig, { name: 'AnonymousMSP', ipk: 'issuer public key', revocationPk: 'revocation public key' });
  setValue(group, 'MSP', msp.MSPConfig, { type: kIdemixMspType, config });
  root.groups.Application.groups.AnonymousMSP = group;
}

const kIdemixClient = { creator: encode(msp.SerializedIdentity, { mspid: 'AnonymousMSP', idBytes: 'pseudonym' }), sign: () => Buffer.from('proof') };
const call = chaincode => ({ chaincode, writes: [{ key: 'key', value: 'value' }] });
const kPluginDefinition = { chaincode: '_lifecycle', writes: definitionWrites('plugged', chaincodePolicy(or('Org1MSP.peer')), 'customvscc') };
// The value is a ChaincodeData: name, version, endorsement plugin, validation plugin and policy.
const kLsccDefinition = {
  chaincode: 'lscc',
  writes: [{ key: 'oldcc', value: concat(bytes(1, 'oldcc'), bytes(2, '1'), bytes(3, 'escc'), bytes(4, 'vscc'), bytes(5, keyPolicy(or('Org1MSP.peer')))) }],
};

export async function testFileCheck(name, source) {
  const { network } = source;
  const node = await network.addHansePeer(network.orgs[0]);
  const check = (blocks, ...transactions) => node.migrate('check', ['--files', source.copyWith(extend(network, blocks, transactions))]);
  const history = source.blocks();

  await scenario(`${name}: finds no blocker in the history`, async () => expectClean(source, await node.migrate('check', ['--files', source.files])));
  await scenario(`${name}: reports an Idemix organisation, and its transactions as a blocker`, async () => {
    const genesis = decode(common.Block, genesisLike(network.genesis, { change: addIdemixOrg }));
    expectFinding(await check([genesis]), 'warning', 'idemix', /AnonymousMSP/);
    expectFinding(await check([genesis], { ...call('probe'), signer: kIdemixClient }), 'blocker', 'idemix', /AnonymousMSP/);
  });
  await scenario(`${name}: reports a custom validation plugin`, async () => {
    expectFinding(await check(history, kPluginDefinition), 'blocker', 'plugin', /plugged.*customvscc/);
    expectFinding(await check(history, kPluginDefinition, call('plugged')), 'blocker', 'plugin', new RegExp(`customvscc.*block ${history.length + 1}`));
  });
  await scenario(`${name}: reports a chaincode that lscc defines`, async () => {
    expectFinding(await check(history, kLsccDefinition), 'blocker', 'lscc', /oldcc/);
    expectFinding(await check(history, kLsccDefinition, call('oldcc')), 'blocker', 'lscc', new RegExp(`oldcc.*block ${history.length + 1}`));
  });
  await scenario(`${name}: ignores the definition in an invalid transaction`, async () => {
    const { findings } = expectStatus(0, await check(history, { ...kPluginDefinition, code: peer.TxValidationCode.ENDORSEMENT_POLICY_FAILURE }));
    assert.deepEqual(findings.filter(finding => finding.kind === 'plugin'), []);
  });
}
