// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'hardhat/config';
import solc from 'solc/package.json' with { type: 'json' };

export default defineConfig({
  solidity: {
    version: solc.version,
    // Uses the compiler from npm, so that Hardhat does not have to download one. Hanse does not require this.
    path: fileURLToPath(import.meta.resolve('solc/soljson.js')),
    settings: { evmVersion: 'cancun', optimizer: { enabled: true, runs: 200 } },
  },
  networks: {
    hanse: {
      type: 'http',
      url: 'http://127.0.0.1:8545',
      chainId: 20200,
      accounts: { mnemonic: 'test test test test test test test test test test test junk' },
    },
  },
});
