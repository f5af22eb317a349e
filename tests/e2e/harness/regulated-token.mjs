// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Deploys the library's regulated token, compiled with the defaults of `hanse contract compile`.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ethers, root } from './chain.mjs';

/**
 * The wallet is the token's administrator and issuer.
 * @param {import('./chain.mjs').Chain} chain @param {any} wallet @param {string[]} holders the addresses to admit
 */
export async function deployRegulatedToken(chain, wallet, holders) {
  const out = join(chain.dir, '../artifacts');
  chain.run('contract', 'compile', ...['HolderList', 'RegulatedToken'].map(name => join(root, `contracts/src/finance/${name}.sol`)), '--out', out);
  const create = async (/** @type {string} */ name, /** @type {unknown[]} */ ...values) => {
    const { abi, bytecode } = JSON.parse(readFileSync(join(out, `${name}.json`), 'utf8'));
    const contract = await new ethers.ContractFactory(abi, bytecode, wallet).deploy(...values);
    await contract.deploymentTransaction().wait();
    return contract;
  };
  const list = await create('HolderList', wallet.address);
  const token = await create('RegulatedToken', 'Euro', 'EUR', 2, wallet.address, list.target);
  await (await list.setAdmitted(holders, true)).wait();
  await (await token.grantRole(ethers.id('ISSUER_ROLE'), wallet.address)).wait();
  return { token, list };
}
