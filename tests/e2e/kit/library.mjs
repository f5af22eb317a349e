// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Hardhat and Foundry projects use the packaged contract library, and the artifacts of `hanse contract compile`.
import assert from 'node:assert/strict';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../harness/chain.mjs';
import { requirePackages } from '../harness/npm.mjs';

const tools = join(root, 'tests/conformance/ethereum/web3');
const kHeader = '// SPDX-License-Identifier: MIT\npragma solidity ^0.8.27;\n';

const kClient = `${kHeader}import {Clock} from "@hanse/contracts/time/Clock.sol";
import {Ownable} from "@openzeppelin/contracts/access/Ownable.sol";
contract Stamp is Ownable(msg.sender) {
    uint256 public createdAt = Clock.nowSeconds();
}
`;

const kFoundryTest = `${kHeader}import {Stamp} from "../contracts/Stamp.sol";
interface Vm { function deployCode(string calldata path) external returns (address); }
contract StampTest {
    function testSourceAndArtifactAgree() external {
        Vm vm = Vm(address(uint160(uint256(keccak256("hevm cheat code")))));
        require(Stamp(vm.deployCode("built/Stamp.json")).createdAt() == block.timestamp);
        require(new Stamp().createdAt() == block.timestamp);
    }
}
`;

const kFoundrySettings = `[profile.default]
src = "contracts"
solc = "${join(tools, 'solc')}"
offline = true
fs_permissions = [{ access = "read", path = "built" }]
`;

// The imported configuration selects npm's solc and adds hardhat-ethers.
const kHardhatSettings = `const { solidity } = require(${JSON.stringify(join(tools, 'hardhat.config.cjs'))});
module.exports = { solidity, networks: { chain: { url: process.env.HANSE_WEB3_URL } } };
`;

const kHardhatScript = `async function main() {
  const fromArtifact = await ethers.getContractFactoryFromArtifact(require('./built/Stamp.json'));
  for (const factory of [fromArtifact, await ethers.getContractFactory('Stamp')]) {
    console.log('owner', await (await factory.deploy()).owner());
  }
}
main();
`;

export default async function ({ directory, run, write }) {
  requirePackages(tools);
  write(directory, 'package.json', '{ "name": "client", "private": true }');
  write(directory, 'contracts/Stamp.sol', kClient);
  await run(directory, 'hanse contract compile --out built');
  await run(directory, 'hanse contract library lib/hanse && npm install ./lib/hanse @openzeppelin/contracts@5.7.0');

  write(directory, 'remappings.txt', '@hanse/contracts/=lib/hanse/\n@openzeppelin/contracts/=node_modules/@openzeppelin/contracts/\n');
  write(directory, 'foundry.toml', kFoundrySettings);
  write(directory, 'test/Stamp.t.sol', kFoundryTest);
  assert.match(await run(directory, `'${tools}'/node_modules/@foundry-rs/forge-*/bin/forge test`), /1 passed; 0 failed/);

  write(directory, 'hardhat.config.cjs', kHardhatSettings);
  write(directory, 'deploy.cjs', kHardhatScript);
  symlinkSync(join(tools, 'node_modules/hardhat'), join(directory, 'node_modules/hardhat'));
  const hardhat = `node '${tools}/node_modules/hardhat/internal/cli/cli.js' run deploy.cjs --network chain`;
  const output = await run(directory, `hanse dev --free-ports -q -- ${hardhat}`, { CI: 'true' });
  assert.equal(output.match(/^owner 0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266$/gm).length, 2, output);
}
