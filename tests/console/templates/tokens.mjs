// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The stories of the templates that count what accounts hold.
import { deepEqual } from 'node:assert/strict';
import { ann, bob, cai, dan, equal, hashOf, hour, nobody } from './chain.mjs';

export async function ERC20Token({ deploy, send, refuses }) {
  const token = await deploy('ERC20Token', 'Mark', 'MRK', 1000);
  deepEqual([await token.name(), await token.symbol(), await token.decimals()], ['Mark', 'MRK', 18n]);
  deepEqual(await send(ann, token.transfer, bob, 300), { Transfer: [ann, bob, 300n] });
  await refuses('BalanceTooLow', bob, token.transfer, cai, 301);
  await refuses('ZeroAddress', bob, token.transfer, nobody, 1);
  await refuses('NotIssuer', bob, token.mint, bob, 1);
  await send(bob, token.approve, cai, 100);
  await send(cai, token.transferFrom, bob, dan, 60);
  await refuses('AllowanceTooLow', cai, token.transferFrom, bob, dan, 41);
  await send(dan, token.burn, 10);
  await send(bob, token.transfer, bob, 240);
  deepEqual([await token.balanceOf(bob), await token.balanceOf(dan), await token.totalSupply()], [240n, 50n, 990n]);
}

export async function ERC721Token({ deploy, send, refuses }) {
  const token = await deploy('ERC721Token', 'Deeds', 'DEED');
  const safeTransfer = token['safeTransferFrom(address,address,uint256)'];
  const willing = await deploy('Receiver', true), unwilling = await deploy('Receiver', false);
  await refuses('NotIssuer', bob, token.mint, bob, 'deed:1');
  deepEqual(await send(ann, token.mint, bob, 'deed:1'), { Transfer: [nobody, bob, 1n] });
  equal(await token.tokenURI(1), 'deed:1');
  await refuses('UnknownToken', bob, token.ownerOf, 2);
  await refuses('NotAllowed', cai, token.transferFrom, bob, cai, 1);
  await refuses('WrongOwner', cai, token.transferFrom, cai, dan, 1);
  await send(bob, token.approve, cai, 1);
  await send(cai, token.transferFrom, bob, dan, 1);
  equal(await token.getApproved(1), nobody);
  await send(dan, token.setApprovalForAll, cai, true);
  await refuses('ReceiverRefused', cai, safeTransfer, dan, unwilling.target, 1);
  await send(cai, safeTransfer, dan, willing.target, 1);
  deepEqual([await token.ownerOf(1), await token.balanceOf(willing.target), await token.balanceOf(dan)], [willing.target, 1n, 0n]);
  deepEqual([await token.supportsInterface('0x80ac58cd'), await token.supportsInterface('0xffffffff')], [true, false]);
}

export async function ERC1155Token({ deploy, send, refuses }) {
  const token = await deploy('ERC1155Token', 'goods:{id}');
  const willing = await deploy('Receiver', true), unwilling = await deploy('Receiver', false);
  await refuses('NotIssuer', bob, token.mint, bob, 1, 10);
  deepEqual(await send(ann, token.mint, bob, 1, 10), { TransferSingle: [ann, nobody, bob, 1n, 10n] });
  await send(ann, token.mint, bob, 2, 5);
  await refuses('NotAllowed', cai, token.safeTransferFrom, bob, cai, 1, 1, '0x');
  await send(bob, token.setApprovalForAll, cai, true);
  await send(cai, token.safeTransferFrom, bob, willing.target, 1, 1, '0x');
  await refuses('ReceiverRefused', bob, token.safeTransferFrom, bob, unwilling.target, 1, 1, '0x');
  await refuses('ReceiverRefused', bob, token.safeBatchTransferFrom, bob, unwilling.target, [1], [1], '0x');
  await refuses('BalanceTooLow', bob, token.safeBatchTransferFrom, bob, dan, [2, 2], [3, 3], '0x');
  await refuses('LengthsDiffer', bob, token.safeBatchTransferFrom, bob, dan, [1, 2], [3], '0x');
  await send(bob, token.safeBatchTransferFrom, bob, willing.target, [1, 2], [3, 5], '0x');
  deepEqual([...await token.balanceOfBatch([bob, bob, willing.target], [1, 2, 1])], [6n, 0n, 4n]);
  deepEqual([await token.uri(1), await token.supportsInterface('0xd9b67a26')], ['goods:{id}', true]);
}

export async function LoyaltyPoints({ deploy, send, refuses }) {
  const points = await deploy('LoyaltyPoints');
  await refuses('NotOperator', bob, points.setMerchant, bob, true, 100);
  await send(ann, points.setMerchant, bob, true, 100);
  await send(ann, points.setMerchant, cai, true, 0);
  await send(bob, points.award, dan, 80);
  await refuses('QuotaExceeded', bob, points.award, dan, 21);
  await refuses('NotMerchant', dan, points.award, dan, 1);
  await send(dan, points.give, ann, 10);
  await send(dan, points.redeem, cai, 50);
  await refuses('TooFewPoints', dan, points.redeem, cai, 21);
  deepEqual([await points.balanceOf(dan), await points.balanceOf(ann), (await points.merchants(cai)).redeemed], [20n, 10n, 50n]);
}

export async function Receivables({ deploy, send, refuses, now, wait }) {
  const book = await deploy('Receivables'), due = await now() + hour, invoice = hashOf('invoice');
  await refuses('NotBank', bob, book.setCreditLimit, bob, 1000);
  await send(ann, book.setCreditLimit, bob, 1000);
  await send(bob, book.issue, cai, 800, due, invoice);
  await refuses('CreditLimitExceeded', bob, book.issue, cai, 201, due, invoice);
  await send(cai, book.transfer, 1, dan, 300);
  deepEqual([...await book.receivables(2)], [bob, dan, 300n, BigInt(due), invoice]);
  await refuses('InvalidAmount', cai, book.transfer, 1, dan, 501);
  await refuses('NotHolder', bob, book.confirmPayment, 2);
  await wait(hour);
  await refuses('PastDue', cai, book.transfer, 1, dan, 1);
  await send(dan, book.confirmPayment, 2);
  await refuses('InvalidAmount', dan, book.confirmPayment, 2);
  equal(await book.debt(bob), 500n);
}
