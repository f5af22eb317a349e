// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A Hardhat project that depends on @hanse/contracts, loaded into this process.
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ethers, root } from '../harness/chain.mjs';
import { requirePackages } from '../harness/npm.mjs';

const tools = join(root, 'tests/conformance/ethereum/web3');
requirePackages(tools);
const require = createRequire(join(tools, 'package.json'));

const directory = mkdtempSync(join(tmpdir(), 'hanse-builtin-'));
process.on('exit', () => rmSync(directory, { recursive: true }));
cpSync(join(root, 'contracts/src'), join(directory, 'node_modules/@hanse/contracts'), { recursive: true });
cpSync(new URL('Probe.sol', import.meta.url), join(directory, 'contracts/Probe.sol'));
symlinkSync(join(tools, 'node_modules/@openzeppelin'), join(directory, 'node_modules/@openzeppelin'));
writeFileSync(join(directory, 'package.json'), '{ "name": "probe" }');

// The imported configuration selects npm's solc and adds hardhat-ethers. The optimizer stays off, as in a new project.
process.env.HARDHAT_CONFIG = join(directory, 'hardhat.config.cjs');
writeFileSync(process.env.HARDHAT_CONFIG, `
const { version } = require(${JSON.stringify(join(tools, 'hardhat.config.cjs'))}).solidity;
module.exports = { solidity: { version, settings: { evmVersion: 'cancun' } } };`);

export const hre = require('hardhat');
export const { addresses, installBuiltInMocks } =
  await import(createRequire(process.env.HARDHAT_CONFIG).resolve('@hanse/contracts/builtin/mocks/hardhat.mjs'));

export const abiOf = name => new ethers.Interface(hre.artifacts.readArtifactSync(name).abi);
export const toAddress = number => ethers.toBeHex(number, 20);

// The constants of BuiltIn.sol.
const source = readFileSync(join(root, 'contracts/src/builtin/BuiltIn.sol'), 'utf8');
export const builtIns = [...source.matchAll(/constant (\w+) =\s+(\w+)\(address\((0x\w+)\)\)/g)]
  .map(([, name, type, number]) => ({ name, type, address: toAddress(number) }));
