// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The gas limit and the gas price that a transaction offers.
import { toQuantity } from 'ethers/utils';
import { setting, web3 } from '../api/node';
import { coins } from '../text/format';
import { t } from '../text/language';

export interface Call {
  from: string;
  to?: string;
  data: string;
  value: string;
}

const least = (a: bigint, b: bigint): bigint => (a < b ? a : b);

/** Adds half to the estimate, as far as the group allows and the sender can pay. Throws if the sender cannot pay the estimate. */
export async function chooseFees(call: Call, estimate: bigint): Promise<{ gas: bigint; price: bigint }> {
  const gas = least((estimate * 3n) / 2n, BigInt(setting('tx_gas_limit') ?? estimate)),
    price = BigInt(await web3<string>('eth_gasPrice'));
  if (!price) return { gas, price };
  const balance = await web3<string>('eth_getBalance', call.from, 'latest'),
    affordable = (BigInt(balance) - BigInt(call.value)) / price;
  if (affordable >= estimate) return { gas: least(gas, affordable), price };
  // A call that runs although its sender cannot pay is free, like a governor's vote. Wallets send it only if it offers nothing.
  const isFree = await web3('eth_estimateGas', { ...call, gasPrice: toQuantity(price) }).then(
    () => true,
    () => false,
  );
  if (isFree) return { gas, price: 0n };
  const cost = coins(String(estimate * price + BigInt(call.value)));
  throw new Error(
    t(
      `Insufficient funds: this costs ${cost} coins including gas, and the account has ${coins(balance)}.`,
      `余额不足：含 gas 共需 ${cost}，账户余额为 ${coins(balance)}。`,
    ),
  );
}
