// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The examples that run in this tab, by group. Their secrets are in memory alone, and outlive a visit to another page.
import { reactive } from 'vue';
import { encode, encodeCall, entriesOf, entryOf } from '../abi/coding';
import { forgetAbis, revertReason } from '../abi/contracts';
import { callGroup, readLabels, status } from '../api/node';
import type { Transaction } from '../api/types';
import { account } from '../keys/accounts';
import { decided, submit } from '../keys/send';
import { t } from '../text/language';
import { compile } from '../workbench/compiler';

export interface Opening {
  amount: bigint;
  blinding: bigint;
  base: string;
}
/** `openings` are by commitment. */
export const auctions = reactive(new Map<string, { address: string; openings: Map<string, Opening> }>());

async function run(to: string | undefined, data: string): Promise<Transaction> {
  const found = await decided(await submit(account.value!, { to, data, command: '' }));
  if (found.status !== 0) throw new Error((await revertReason([], found.output)) || found.message);
  return found;
}

/** By a line like `close()`. */
export const send = (to: string, line: string, ...values: unknown[]): Promise<Transaction> =>
  run(to, encodeCall(entryOf(`function ${line}`), values));

/** Compiles and deploys the contract, and saves its ABI so that its transactions are decoded. Answers its address. */
export async function deploy(name: string, source: string, ...values: unknown[]): Promise<string> {
  const {
    contracts: [contract],
    problems,
  } = await compile(`${name}.sol`, new Map([[`${name}.sol`, source]]), status.value!.is_sm);
  if (!contract) throw new Error(problems[0].text);
  const inputs = entriesOf(contract.abi).find(one => one.type === 'constructor')?.inputs ?? [];
  const address = (await run(undefined, contract.bytecode + encode(inputs, values).slice(2))).created!;
  await callGroup('save-contract', { address, abi: contract.abi, label: name, source });
  forgetAbis();
  await readLabels();
  return address;
}

export function wholeNumber(typed: string, most: number): bigint {
  const digits = typed.normalize('NFKC').trim();
  if (!/^\d+$/.test(digits) || BigInt(digits) > most)
    throw new Error(t(`Enter an integer from 0 to ${most}.`, `请输入 0 到 ${most} 的整数。`));
  return BigInt(digits);
}
