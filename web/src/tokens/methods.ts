// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The methods that a token's page offers when the contract has no ABI.
import { entriesOf, type Entry } from '../abi/coding';
import type { Standard } from './metadata';

const METHODS: Record<Standard, string[]> = {
  'ERC-20': [
    'balanceOf(address account) view returns (uint256)',
    'allowance(address owner, address spender) view returns (uint256)',
    'transfer(address to, uint256 amount)',
    'approve(address spender, uint256 amount)',
  ],
  'ERC-721': [
    'balanceOf(address account) view returns (uint256)',
    'ownerOf(uint256 id) view returns (address)',
    'safeTransferFrom(address from, address to, uint256 id)',
  ],
  'ERC-1155': [
    'balanceOf(address account, uint256 id) view returns (uint256)',
    'safeTransferFrom(address from, address to, uint256 id, uint256 amount, bytes data)',
  ],
};

export const methodsOf = (standard?: Standard): Entry[] =>
  standard ? entriesOf(METHODS[standard].map(line => `function ${line}`)) : [];
