// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The permissions of FISCO BCOS 2.5 and later, through the Java SDK's services, on a chain with four governors.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { buildJava } from '../../conformance/fisco2/clients.mjs';
import { accept } from '../harness/chain.mjs';
import { counterContract, peerOf, sdkDirectory, startChain, withDriver } from './context.mjs';

const kNoPermission = -50000, kContractIsFrozen = -51900, kNotManager = -51905;
const kMemberExists = -52000, kNotMember = -52002, kOperatorExists = -52006;
const kPermissionDenied = 25, kContractFrozen = 30, kAccountFrozen = 31;

// A connection with its account. The services return a RetCode as its number.
async function userOf(connection) {
  const counter = counterContract();
  const serviceOf = service => async (method, ...args) => {
    const result = await connection('service', { service, method, args });
    return result?.code ?? result;
  };
  return {
    address: await connection('address'),
    chain: serviceOf('permission.ChainGovernanceService'),
    lifeCycle: serviceOf('contractmgr.ContractLifeCycleService'),
    permission: serviceOf('permission.PermissionService'),
    deploy: () => connection('send', { data: counter.deployment(0) }),
    count: async to => Number((await connection('send', { to, data: counter.data('count', '') })).status),
    read: async to => Number((await connection('call', { to, data: counter.data('number') })).status),
  };
}
const addressesOf = list => list.map(each => each.address).sort();

// Governors make the same call until it returns 1, which means that the change is applied. Returns the number of votes.
async function voteWith(service, governors, method, ...args) {
  for (const [i, governor] of governors.entries()) {
    const code = await governor[service](method, ...args);
    if (code === 1) return i + 1;
    assert.equal(code, 0, `vote ${i + 1} for ${method}`);
  }
  assert.fail(`${method} has not passed`);
}
const vote = (...args) => voteWith('chain', ...args);

// Unlike in 2.x, a contract's deployer is not its manager. The committee appoints one.
async function checkLifeCycle(governors, owner, other, contract) {
  assert.deepEqual(await owner.lifeCycle('listManager', contract), []);
  assert.equal(await owner.lifeCycle('freeze', contract), kNotManager);
  assert.equal(await other.lifeCycle('grantManager', contract, other.address), kNotManager);
  assert.equal(await voteWith('lifeCycle', governors, 'grantManager', contract, owner.address), 3);
  assert.deepEqual(await owner.lifeCycle('listManager', contract), [owner.address]);
  assert.equal(await other.lifeCycle('freeze', contract), kNotManager);
  assert.equal(await owner.lifeCycle('freeze', contract), 1);
  assert.equal(await owner.lifeCycle('freeze', contract), kContractIsFrozen);
  assert.match(await other.lifeCycle('getContractStatus', contract), /has been frozen/);
  assert.equal(await other.count(contract), kContractFrozen);
  assert.equal(await other.read(contract), kContractFrozen);
  assert.equal(await owner.lifeCycle('unfreeze', contract), 1);
  assert.match(await other.lifeCycle('getContractStatus', contract), /is available/);
  assert.equal(await other.count(contract), 0);
  await voteWith('lifeCycle', governors, 'revokeManager', contract, owner.address);
  assert.equal(await owner.lifeCycle('freeze', contract), kNotManager);
}

// A contract has no list of writers. The call must fail, because the caller would otherwise believe that it is protected.
async function checkWriters(callers, contract) {
  for (const caller of callers) await assert.rejects(caller.permission('grantWrite', contract, caller.address), /ContractException/);
}

async function checkFrozenAccount(governors, user, contract) {
  assert.equal(await user.chain('freezeAccount', user.address), kNoPermission);
  await vote(governors, 'freezeAccount', user.address);
  assert.match(await user.chain('getAccountStatus', user.address), /has been frozen/);
  assert.equal(await user.count(contract), kAccountFrozen);
  await vote(governors, 'unfreezeAccount', user.address);
  assert.match(await user.chain('getAccountStatus', user.address), /is available/);
  assert.equal(await user.count(contract), 0);
}

async function checkOperators(governors, operator, other) {
  assert.equal(await other.chain('grantOperator', other.address), kNotMember);
  await vote(governors, 'grantOperator', operator.address);
  assert.equal(await governors[0].chain('grantOperator', operator.address), kOperatorExists);
  assert.deepEqual(addressesOf(await other.chain('listOperators')), [operator.address]);
  assert.equal(Number((await operator.deploy()).status), 0);
  assert.equal(Number((await other.deploy()).status), kPermissionDenied);
  await vote(governors, 'revokeOperator', operator.address);
  assert.deepEqual(await other.chain('listOperators'), []);
}

async function checkCommittee(governors, user) {
  const members = async () => addressesOf(await user.chain('listCommitteeMembers'));
  assert.deepEqual(await members(), addressesOf(governors));
  assert.equal(await user.chain('grantCommitteeMember', user.address), kNotMember);
  assert.equal(await vote(governors, 'grantCommitteeMember', user.address), 3);
  assert.equal(await user.chain('grantCommitteeMember', user.address), kMemberExists);
  assert.deepEqual(await members(), addressesOf([...governors, user]));
  await vote([user, ...governors], 'updateCommitteeMemberWeight', user.address, 2);
  assert.equal(await user.chain('queryCommitteeMemberWeight', user.address), 2);
  await vote(governors, 'revokeCommitteeMember', user.address);
  assert.deepEqual(await members(), addressesOf(governors));
  await vote(governors, 'updateThreshold', 80);
  assert.equal(await user.chain('queryThreshold'), 80);
  assert.equal(await vote(governors, 'grantCommitteeMember', user.address), 4);
}

export const governanceStage = name => accept(name, { funded: false, hasPolicy: true, args: ['--fisco2'] }, async chain => {
  const command = buildJava('java-sdk');
  await startChain(chain);
  await withDriver(chain, command, async driver => {
    // All use one node, so that each sees the effects of the others' transactions.
    const connect = async keyFile => {
      const connection = await driver.connect(peerOf(chain, 0), sdkDirectory(chain));
      if (keyFile) await connection('account', { data: keyFile });
      return userOf(connection);
    };
    const governors = [];
    for (let i = 0; i < chain.count; i++) governors.push(await connect(join(chain.dir, `node${i}/groups/1/governor.pem`)));
    const [owner, other] = [await connect(), await connect()];
    const contract = (await owner.deploy()).contractAddress;
    await checkLifeCycle(governors, owner, other, contract);
    await checkWriters([owner, governors[0]], contract);
    await checkFrozenAccount(governors, other, contract);
    await checkOperators(governors, owner, other);
    await checkCommittee(governors, other);
  });
  await chain.agree();
});
