// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Token amounts in contract forms.
import { entryOf, selectorOf, signatureOf, type Entry } from '../abi/coding';
import { wholeNumber } from '../abi/values';
import { parseAmount } from '../text/amounts';
import { t } from '../text/language';
import { unitOf, type Unit } from './metadata';

const TAKE_AMOUNT = [
  'transfer(address,uint256)',
  'transferFrom(address,address,uint256)',
  'approve(address,uint256)',
  'mint(address,uint256)',
  'mint(uint256)',
  'burn(uint256)',
  'burnFrom(address,uint256)',
  // The contract library
  'mint(address,uint256,string)',
  'redeem(address,uint256,string)',
  'transferWithReference(address,uint256,string)',
  'transferFromWithReference(address,address,uint256,string)',
  'transferOnce(address,uint256,string)',
  'transferOnceBatch((address,uint256,string)[])',
  'forceTransfer(address,address,uint256,string)',
  'deposit(uint64)',
  'issue(address,uint256,bytes32)',
  'redeem(address,uint256,bytes32)',
  'confirmSettlement(address,uint256)',
];
const RETURN_AMOUNT = ['balanceOf(address)', 'myBalance()', 'allowance(address,address)', 'totalSupply()'];

/** Whether every integer parameter is an amount, if the contract is an ERC-20 token. */
export const takesAmount = (entry: Entry): boolean => TAKE_AMOUNT.includes(signatureOf(entry));
export const returnsAmount = (entry: Entry): boolean =>
  RETURN_AMOUNT.includes(signatureOf(entry)) && entry.outputs[0]?.type === 'uint256';

const AMOUNT_ENTRIES = TAKE_AMOUNT.map(signature => entryOf(`function ${signature}`));

/** Returns the unit of the amounts in a call and in its error, if the call takes any and the unit can be read. */
export async function unitOfCall(to: string | null | undefined, data: string): Promise<Unit | undefined> {
  const isKnown = AMOUNT_ENTRIES.some(entry => data.startsWith(selectorOf(entry)));
  return to && isKnown ? unitOf(to).catch(() => undefined) : undefined;
}

/** The word that users type after an amount. A symbol such as "000" or "wei" must not change what a number means. */
export const suffixOf = ({ symbol }: Unit): string =>
  /^\p{L}[\p{L}\d._-]{0,15}$/u.test(symbol) && !/^(g?wei|ether)$/i.test(symbol.normalize('NFKC')) ? symbol : 'tokens';

export const hasSuffix = (typed: string, unit: Unit): boolean =>
  typed.trim().toLowerCase().endsWith(suffixOf(unit).toLowerCase());

/** Converts "12.5 RYE" to base units, which a plain number already is. "ether" is accepted only if it equals one token. */
export function inBaseUnits(typed: string, unit: Unit = { symbol: '' }): bigint {
  const { decimals } = unit;
  try {
    if (decimals === 18 || !/(gwei|ether)$/i.test(typed.normalize('NFKC').trim())) return wholeNumber(typed);
  } catch {
    /* The errors below fit the token better. */
  }
  if (decimals === undefined)
    throw new Error(
      t(
        'the token’s decimals are not known; enter an integer in base units',
        '代币的小数位数未知，请按最小单位输入整数',
      ),
    );
  if (hasSuffix(typed, unit)) return parseAmount(typed, { symbol: suffixOf(unit), decimals });
  const example = `1500${decimals ? '.5' : ''} ${suffixOf(unit)}`;
  throw new Error(
    t(
      `enter an amount and its symbol, such as “${example}”, or an integer in base units`,
      `请输入金额及代币符号，如“${example}”，或按最小单位输入整数`,
    ),
  );
}
