// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The market's parties and their transactions. In production, each bank and the supervisor run their own service.
import { parseEther, type Contract } from 'ethers';
import { Auditor, TokenState, Wallet, type Connection, type SecretKey, type SpendOptions } from '../lib/confidential/index.ts';
import { connect, deploy, issuer, provider, send } from './chain.ts';
import { registerWithConsole } from './console.ts';
import { loadEncryptionKey, loadPrivateKey } from './keys.ts';
import { openNoteStore } from './notes.ts';
import { Signer } from './signer.ts';
import './setup.ts';

const OPENING_CENTS = 1_000_000_000n;
const OPENING_BONDS = 1000n;
const OFFER_SECONDS = 600;

export interface Bank {
  name: string;
  signer: Signer;
  key: SecretKey;
  wallet: Wallet;
}

export interface Market {
  cash: Contract;
  bond: Contract;
  settlement: Contract;
  /** Reads the cash token, as any member can. */
  connection: Connection;
  banks: { north: Bank; south: Bank };
  supervisorKey: SecretKey;
  supervisor: Auditor;
}

/** Deploys the contracts, appoints the supervisor, and gives each bank bonds and confidential cash. */
export async function openMarket(): Promise<Market> {
  const holders = await deploy('Holders');
  const cash = await deploy('Cash', holders.target);
  const bond = await deploy('Bond', holders.target);
  const settlement = await deploy('Settlement');
  for (const token of [cash, bond]) await send(issuer, token, 'grantRole', await token.ISSUER_ROLE(), issuer.address);

  const connection = connect(cash.target as string);
  const supervisorKey = await loadEncryptionKey('supervisor');
  const supervisor = new Auditor(connection, [supervisorKey]);
  await send(issuer, cash, 'setAuditor', ...await supervisor.proveAppointment(supervisorKey));

  async function admitBank(id: string, name: string): Promise<Bank> {
    const signingKey = await loadPrivateKey(`${id}-account`);
    const signer = await Signer.open(`data/signers/${id}`, signingKey);
    const key = await loadEncryptionKey(id, signingKey);
    const wallet = new Wallet(connect(connection.token, signer), signer.address, key, openNoteStore('data/pending'));
    await registerWithConsole(name, wallet.account);
    await issuer.send({ to: signer.address, value: parseEther('1') }); // for gas
    await send(issuer, holders, 'setAdmitted', [signer.address], true);
    await send(issuer, bond, 'mint', signer.address, OPENING_BONDS, 'Opening balance');
    await send(issuer, cash, 'mint', signer.address, OPENING_CENTS, 'Opening balance');
    await wallet.register();
    await wallet.deposit(OPENING_CENTS);
    return { name, signer, key, wallet };
  }

  const banks = { north: await admitBank('north', 'North Bank'), south: await admitBank('south', 'South Bank') };
  return { cash, bond, settlement, connection, banks, supervisorKey, supervisor };
}

/** The buyer sets the hidden price aside, and names the bonds that it pays for. Returns the hold's ID. */
export async function offer(market: Market, buyer: Bank, seller: Bank, quantity: bigint, cents: bigint, options?: SpendOptions): Promise<bigint> {
  const { cash, bond, settlement } = market;
  // An idle chain's last block is old, and a development chain can run ahead of the clock.
  const now = Math.max((await provider.getBlock('latest'))!.timestamp, Math.floor(Date.now() / 1000));
  const terms = { to: seller.wallet.account, settler: settlement.target as string, deadline: BigInt(now + OFFER_SECONDS) };
  const id = await buyer.wallet.hold(cents, { ...terms, reference: 'Bond purchase' }, options);
  await send(buyer.signer, settlement, 'propose', cash.target, id, bond.target, quantity);
  return id;
}

/** The seller delivers the bonds and receives the cash. No contract can see the price, so the seller must check it. */
export async function settle(market: Market, seller: Bank, id: bigint, quantity: bigint, cents: bigint): Promise<void> {
  const { cash, bond, settlement } = market;
  const hold = await (await TokenState.latest(market.connection)).hold(id);
  if (hold?.to !== seller.wallet.account) throw new Rejection('This bank has no such offer.');
  if (seller.wallet.decrypt(hold).amount !== cents) throw new Rejection('The offer contains a different price.');
  await send(seller.signer, bond, 'approve', settlement.target, quantity);
  await send(seller.signer, settlement, 'settle', cash.target, id, bond.target, quantity);
}

/** Returns the cash to the buyer. The seller can decline at any time, but the buyer must wait for the deadline. */
export async function cancel(market: Market, bank: Bank, id: bigint): Promise<void> {
  const hold = await (await TokenState.latest(market.connection)).hold(id);
  if (hold?.from === bank.wallet.account) await bank.wallet.cancelHold(id);
  else await send(bank.signer, market.settlement, 'cancel', market.cash.target, id);
}

/** A request that is invalid, as opposed to a failure of the service or the node. */
export class Rejection extends Error {}
