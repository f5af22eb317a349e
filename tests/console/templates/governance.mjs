// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The stories of the templates that decide who may act.
import { deepEqual } from 'node:assert/strict';
import { ann, bob, cai, dan, equal, eve, hashOf, hour } from './chain.mjs';

const greet = (greeter, text) => greeter.interface.encodeFunctionData('setGreeting', [text]);

export async function MultisigWallet({ deploy, send, refuses, fails, pay, gain }) {
  await fails('InvalidOwner', deploy('MultisigWallet', [ann, ann], 2));
  const wallet = await deploy('MultisigWallet', [ann, bob, cai], 2);
  await refuses('NotOwner', dan, wallet.propose, dan, 70, '0x');
  await refuses('NotPending', bob, wallet.confirm, 1);
  await send(ann, wallet.propose, cai, 70, '0x');
  await refuses('AlreadyConfirmed', ann, wallet.confirm, 1);
  await send(bob, wallet.confirm, 1);
  await send(bob, wallet.retract, 1);
  await refuses('TooFewConfirmations', ann, wallet.execute, 1);
  await send(cai, wallet.confirm, 1);
  await refuses('CallFailed', cai, wallet.execute, 1);
  await pay(dan, wallet.target, 200);
  equal(await gain(cai, wallet.execute, 1), 70n);
  await refuses('NotPending', cai, wallet.execute, 1);
}

export async function RecoverableAccount({ deploy, send, refuses, wait }) {
  const account = await deploy('RecoverableAccount', [bob, cai, dan], 2, hour), greeter = await deploy('Greeter');
  await refuses('NotGuardian', eve, account.vote, eve);
  await send(bob, account.vote, eve);
  await send(cai, account.vote, eve);
  await send(ann, account.cancelRecovery);
  await send(bob, account.vote, eve);
  await send(bob, account.vote, eve);
  await wait(hour);
  await refuses('NotReady', eve, account.recover);
  await send(dan, account.vote, eve);
  await refuses('NotReady', eve, account.recover);
  await wait(hour);
  await refuses('NotReady', bob, account.recover);
  await send(eve, account.recover);
  await refuses('NotOwner', ann, account.execute, greeter.target, 0, greet(greeter, 'old key'));
  await send(eve, account.execute, greeter.target, 0, greet(greeter, 'new key'));
  equal(await greeter.greeting(), 'new key');
}

export async function Timelock({ deploy, send, refuses, wait }) {
  const lock = await deploy('Timelock', bob, hour, hour), greeter = await deploy('Greeter');
  await refuses('NotAdmin', ann, lock.schedule, greeter.target, 0, '0x');
  for (const text of ['on time', 'cancelled', 'late']) await send(bob, lock.schedule, greeter.target, 0, greet(greeter, text));
  await refuses('TooEarly', bob, lock.execute, 1);
  await send(bob, lock.cancel, 2);
  await wait(hour);
  await send(bob, lock.execute, 1);
  for (const id of [1, 2]) await refuses('NotScheduled', bob, lock.execute, id);
  await wait(2 * hour);
  await refuses('Expired', bob, lock.execute, 3);
  equal(await greeter.greeting(), 'on time');
}

export async function Voting({ deploy, send, refuses, wait }) {
  const [open, passed, rejected] = [0n, 1n, 2n];
  const voting = await deploy('Voting', [ann, bob, cai], [3, 2, 1], hour);
  for (const text of ['admit Riga', 'raise the fee', 'move the seat']) await send(ann, voting.propose, text);
  await refuses('NotMember', dan, voting.vote, 1, true);
  await send(ann, voting.vote, 1, true);
  await refuses('AlreadyVoted', ann, voting.vote, 1, true);
  equal(await voting.outcome(1), open);
  await send(cai, voting.vote, 1, true);
  await send(ann, voting.vote, 2, false);
  deepEqual([await voting.outcome(1), await voting.outcome(2), await voting.outcome(3)], [passed, rejected, open]);
  await wait(hour);
  await refuses('VotingClosed', bob, voting.vote, 3, true);
  deepEqual([await voting.outcome(1), await voting.outcome(3)], [passed, rejected]);
}

export async function RoleRegistry({ deploy, send, refuses }) {
  const roles = await deploy('RoleRegistry');
  await refuses('MissingRole', bob, roles.grant, 'auditor', bob);
  await send(ann, roles.grant, 'auditor', cai);
  equal(await roles.hasRole('auditor', cai), true);
  await refuses('MissingRole', bob, roles.revoke, 'auditor', cai);
  await refuses('LastAdmin', ann, roles.revoke, 'admin', ann);
  await send(ann, roles.grant, 'admin', bob);
  await send(ann, roles.revoke, 'admin', ann);
  await send(bob, roles.revoke, 'auditor', cai);
  deepEqual([await roles.hasRole('auditor', cai), await roles.memberCount('admin')], [false, 1n]);
}

export async function AllowList({ deploy, send, refuses, now, wait }) {
  const list = await deploy('AllowList'), until = await now() + hour;
  const allowed = () => Promise.all([cai, dan, eve].map(account => list.isAllowed(account)));
  await refuses('NotOfficer', bob, list.admit, [cai], until);
  await send(ann, list.setOfficer, bob, true);
  await send(bob, list.admit, [cai, dan, eve], until);
  await refuses('NotAdmin', bob, list.setBarred, dan, true);
  await send(ann, list.setBarred, dan, true);
  await refuses('Barred', bob, list.admit, [dan], until);
  await send(bob, list.remove, eve);
  deepEqual(await allowed(), [true, false, false]);
  await wait(hour);
  deepEqual(await allowed(), [false, false, false]);
}

export async function UpgradeableProxy({ deploy, at, send, refuses, provider }) {
  const first = await deploy('Greeter'), second = await deploy('Greeter');
  const proxy = await deploy('UpgradeableProxy', first.target, greet(first, 'set up')), greeter = at('Greeter', proxy.target);
  equal(await greeter.greeting(), 'set up');
  await send(bob, greeter.setGreeting, 'kept');
  await refuses('the greeting is empty', bob, greeter.setGreeting, '');
  await refuses('NotAdmin', bob, proxy.upgradeProxy, second.target, '0x');
  await send(ann, proxy.changeProxyAdmin, bob);
  await refuses('NotAContract', bob, proxy.upgradeProxy, cai, '0x');
  await refuses('SetupFailed', bob, proxy.upgradeProxy, second.target, greet(second, ''));
  await send(bob, proxy.upgradeProxy, second.target, '0x');
  deepEqual([await greeter.greeting(), await second.greeting()], ['kept', 'Hello, Hanse!']);
  const slot = BigInt(hashOf('eip1967.proxy.implementation')) - 1n;
  equal(BigInt(await provider.getStorage(proxy.target, slot)), BigInt(second.target));
}
