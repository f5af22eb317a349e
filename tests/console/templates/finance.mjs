// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The stories of the templates that move money.
import { deepEqual } from 'node:assert/strict';
import { ann, bob, cai, dan, equal, eve, hashOf, hour } from './chain.mjs';

export async function Escrow({ deploy, send, refuses, gain }) {
  const escrow = await deploy('Escrow');
  for (const value of [100, 20, 3000]) await send(ann, escrow.open, bob, cai, { value });
  await refuses('NotAllowed', bob, escrow.release, 1);
  await send(ann, escrow.release, 1);
  await refuses('WrongState', bob, escrow.refund, 1);
  await send(bob, escrow.refund, 2);
  await refuses('WrongState', cai, escrow.resolve, 3, 1000);
  await send(bob, escrow.dispute, 3);
  await refuses('InvalidAmount', cai, escrow.resolve, 3, 3001);
  await send(cai, escrow.resolve, 3, 1000);
  deepEqual([await gain(ann, escrow.withdraw), await gain(bob, escrow.withdraw)], [2020n, 1100n]);
  await refuses('NothingOwed', bob, escrow.withdraw);
}

export async function SealedBidAuction({ deploy, send, refuses, gain, wait, provider }) {
  const auction = await deploy('SealedBidAuction', 10, hour, hour), salt = hashOf('salt');
  // Dan's deposit does not cover his bid, and Eve never reveals hers.
  const bids = [[bob, 40], [cai, 60], [dan, 500], [eve, 90]];
  for (const [bidder, amount] of bids) await send(bidder, auction.bid, await auction.sealOf(bidder, amount, salt), { value: 100 });
  await refuses('AlreadyBid', bob, auction.bid, salt, { value: 100 });
  await refuses('WrongPhase', bob, auction.reveal, 40, salt);
  await wait(hour);
  await refuses('SealMismatch', bob, auction.reveal, 70, salt);
  for (const [bidder, amount] of bids.slice(0, 3)) await send(bidder, auction.reveal, amount, salt);
  await refuses('WrongPhase', ann, auction.withdraw);
  await wait(hour);
  await refuses('WrongPhase', eve, auction.reveal, 90, salt);
  equal(await auction.winner(), cai);
  for (const [account, amount] of [[ann, 60n], [bob, 100n], [cai, 40n], [dan, 100n], [eve, 100n]]) {
    equal(await gain(account, auction.withdraw), amount);
  }
  equal(await provider.getBalance(auction.target), 0n);
}

export async function Vesting({ deploy, send, refuses, gain, wait }) {
  const vesting = await deploy('Vesting', bob, 25 * hour, 100 * hour, { value: 100 });
  await wait(24 * hour);
  await refuses('NothingVested', bob, vesting.release);
  await wait(16 * hour);
  await refuses('NotBeneficiary', ann, vesting.release);
  equal(await gain(bob, vesting.release), 40n);
  await wait(100 * hour);
  deepEqual(await send(bob, vesting.release), { Released: [60n] });
  await refuses('NothingVested', bob, vesting.release);
}

export async function DeliveryVersusPayment({ deploy, send, refuses, now, wait }) {
  const bond = await deploy('ERC20Token', 'Bond', 'BND', 10), cash = await deploy('ERC20Token', 'Mark', 'MRK', 0);
  const desk = await deploy('DeliveryVersusPayment', bond.target, cash.target), deadline = await now() + hour;
  await send(ann, cash.mint, bob, 500);
  await send(bob, cash.approve, desk.target, 500);
  for (const quantity of [4, 1, 1]) await send(ann, desk.offer, bob, quantity, 400, deadline);
  await refuses('AllowanceTooLow', bob, desk.settle, 1);
  await send(ann, bond.approve, desk.target, 10);
  await refuses('NotBuyer', cai, desk.settle, 1);
  await send(bob, desk.settle, 1);
  deepEqual([await bond.balanceOf(bob), await cash.balanceOf(ann), await cash.balanceOf(bob)], [4n, 400n, 100n]);
  await send(ann, desk.cancel, 2);
  for (const id of [1, 2]) await refuses('NotBuyer', bob, desk.settle, id);
  await wait(hour);
  await refuses('Expired', bob, desk.settle, 3);
}

export async function LetterOfCredit({ deploy, send, refuses, gain, now, wait }) {
  const letters = await deploy('LetterOfCredit', hour), expiry = await now() + 2 * hour, documents = hashOf('bill of lading');
  for (const value of [100, 200, 300]) await send(ann, letters.issue, bob, cai, expiry, hashOf('terms'), { value });
  await refuses('NotAllowed', bob, letters.present, 1, documents);
  await send(cai, letters.present, 1, hashOf('draft'));
  await refuses('TooEarly', cai, letters.draw, 1);
  await send(ann, letters.refuse, 1, 'the bill is unsigned');
  await send(cai, letters.present, 1, documents);
  await send(ann, letters.accept, 1);
  await refuses('TooLate', ann, letters.refuse, 1, 'second thoughts');
  equal(await gain(cai, letters.draw, 1), 100n);
  await refuses('WrongState', cai, letters.draw, 1);
  await send(cai, letters.present, 2, documents);
  await refuses('TooEarly', ann, letters.reclaim, 3);
  await wait(2 * hour);
  await refuses('WrongState', ann, letters.reclaim, 2);
  await refuses('TooLate', cai, letters.present, 3, documents);
  deepEqual([await gain(cai, letters.draw, 2), await gain(ann, letters.reclaim, 3)], [200n, 300n]);
}

export async function Netting({ deploy, send, refuses }) {
  const netting = await deploy('Netting', [bob, cai, dan], 100);
  const positions = cycle => Promise.all([bob, cai, dan].map(member => netting.positions(cycle, member)));
  await send(bob, netting.owe, cai, 100, 'salt');
  await refuses('DebitCapExceeded', bob, netting.owe, dan, 1, 'wax');
  await send(cai, netting.owe, dan, 130, 'furs');
  await send(dan, netting.owe, bob, 90, 'cloth');
  await refuses('NotMember', eve, netting.owe, bob, 1, 'amber');
  await refuses('NotOperator', bob, netting.closeCycle);
  await send(ann, netting.closeCycle);
  await send(bob, netting.owe, dan, 1, 'wax');
  deepEqual([await positions(1), await positions(2)], [[-10n, -30n, 40n], [-1n, 0n, 1n]]);
}

export async function PaymentSplitter({ deploy, refuses, gain, pay }) {
  const splitter = await deploy('PaymentSplitter', [bob, cai], [2, 1]);
  await pay(ann, splitter.target, 100);
  equal(await gain(bob, splitter.withdraw), 66n);
  for (const account of [bob, dan]) await refuses('NothingOwed', account, splitter.withdraw);
  await pay(ann, splitter.target, 200);
  deepEqual([await gain(bob, splitter.withdraw), await gain(cai, splitter.withdraw)], [134n, 100n]);
}
