// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Installs the mocks on Hardhat Network. A Solidity file of the project must import BuiltInMocks.sol.

/** @param {number} number */
const toAddress = number => `0x${number.toString(16).padStart(40, '0')}`;

/** The built-in addresses, named as in BuiltIn.sol. */
export const addresses = Object.freeze({
  SYSTEM_CONFIG: toAddress(0x1000),
  TABLE_CODE: toAddress(0x1001),
  TABLE_MANAGER: toAddress(0x1002),
  CONSENSUS: toAddress(0x1003),
  CONTRACT_AUTH: toAddress(0x1005),
  KV_TABLE_CODE: toAddress(0x1009),
  CRYPTO: toAddress(0x100a),
  WORKING_SEALER_MANAGER: toAddress(0x100b),
  DAG_TRANSFER: toAddress(0x100c),
  BFS: toAddress(0x100e),
  CAST: toAddress(0x100f),
  SHARDING: toAddress(0x1010),
  BALANCE: toAddress(0x1011),
  PAILLIER: toAddress(0x5003),
  GROUP_SIG: toAddress(0x5004),
  RING_SIG: toAddress(0x5005),
  ZKP: toAddress(0x5100),
  CONFIDENTIAL: toAddress(0x5101),
  CPU_HEAVY: toAddress(0x5200),
  SMALL_BANK: toAddress(0x6200),
  COMMITTEE_MANAGER: toAddress(0x10001),
  ACCOUNT_MANAGER: toAddress(0x10003),
  COMMITTEE: toAddress(0x10011),
  PROPOSAL_MANAGER: toAddress(0x10012),
});

/** @type {Record<string, string>} */
const kMocks = {
  BALANCE: 'BalanceMock',
  BFS: 'BfsMock',
  CAST: 'CastMock',
  CRYPTO: 'CryptoMock',
  KV_TABLE_CODE: 'KVTableMock',
  TABLE_MANAGER: 'TableManagerMock',
  TABLE_CODE: 'TableMock',
};

/**
 * Puts a mock at each built-in address. Existing tables and programmed results are kept.
 * @param {{
 *   artifacts: { getAllFullyQualifiedNames(): Promise<string[]>, readArtifact(name: string): Promise<{ deployedBytecode: string }> },
 *   network: { provider: { send(method: string, params: unknown[]): Promise<unknown> } },
 * }} hre The Hardhat 2 runtime environment.
 * @returns {Promise<void>}
 */
export async function installBuiltInMocks({ artifacts, network }) {
  const compiled = await artifacts.getAllFullyQualifiedNames();
  for (const [name, address] of Object.entries(addresses)) {
    const mock = kMocks[name] ?? 'ProgrammableMock';
    const artifact = compiled.find(path => path.endsWith(`builtin/mocks/${mock}.sol:${mock}`));
    if (!artifact) throw new Error(`${mock} is not compiled; import "@hanse/contracts/builtin/mocks/BuiltInMocks.sol" in a Solidity file`);
    const { deployedBytecode } = await artifacts.readArtifact(artifact);
    await network.provider.send('hardhat_setCode', [address, deployedBytecode]);
  }
}
