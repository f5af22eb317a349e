// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a token would be if it were deployed. Only running its constructor shows its decimals and its supply.
import { decode, encodeCall, entriesOf } from '../abi/coding';
import { ApiError } from '../api/client';
import { web3 } from '../api/node';
import type { Currency } from '../text/amounts';

export interface NewToken extends Currency {
  supply: bigint;
}
interface Outcome {
  status: string;
  returnData: string;
  logs: { address: string }[];
}

const GETTERS = entriesOf(
  ['symbol() returns (string)', 'decimals() returns (uint8)', 'totalSupply() returns (uint256)'].map(
    line => `function ${line}`,
  ),
);

async function simulate(calls: object[]): Promise<Outcome[]> {
  return (await web3<{ calls: Outcome[] }[]>('eth_simulateV1', { blockStateCalls: [{ calls }] }, 'latest'))[0].calls;
}

/** Returns null unless the deployment succeeds and mints a token. */
export async function simulateToken(from: string | undefined, data: string): Promise<NewToken | null> {
  try {
    const [{ logs }] = await simulate([{ from, data }]);
    if (!logs.length) return null;
    const reads = GETTERS.map(entry => ({ to: logs.at(-1)!.address, data: encodeCall(entry, []) }));
    const [, ...outcomes] = await simulate([{ from, data }, ...reads]);
    if (outcomes.some(one => one.status !== '0x1')) return null;
    const [symbol, decimals, supply] = GETTERS.map((entry, i) => decode(entry.outputs, outcomes[i].returnData)[0]);
    return { symbol: String(symbol), decimals: Number(decimals), supply: supply as bigint };
  } catch (error) {
    if (error instanceof ApiError && error.isInterruption) throw error;
    return null;
  }
}
