// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Token amounts in contract forms.
import { signatureOf, type Entry } from '../abi/coding';
import { wholeNumber } from '../abi/values';
import { t } from '../text/language';
import type { Unit } from './metadata';

const TAKE_AMOUNT = [
  'transfer(address,uint256)',
  'transferFrom(address,address,uint256)',
  'approve(address,uint256)',
  'mint(address,uint256)',
  'mint(uint256)',
  'burn(uint256)',
  'burnFrom(address,uint256)',
];
const RETURN_AMOUNT = ['balanceOf(address)', 'allowance(address,address)', 'totalSupply()'];

/** Whether the last parameter is an amount, if the contract is an ERC-20 token. */
export const takesAmount = (entry: Entry): boolean => TAKE_AMOUNT.includes(signatureOf(entry));
export const returnsAmount = (entry: Entry): boolean =>
  RETURN_AMOUNT.includes(signatureOf(entry)) && entry.outputs[0]?.type === 'uint256';

/** The word that users type after an amount. A symbol such as "000" or "wei" must not change what a number means. */
export const suffixOf = ({ symbol }: Unit): string =>
  /^\p{L}[\p{L}\d]{0,15}$/u.test(symbol) && !/^(g?wei|ether)$/i.test(symbol.normalize('NFKC')) ? symbol : 'tokens';

/** Converts "12.5 RYE" or a plain number to base units. "ether" is accepted only if it equals one token. */
export function inBaseUnits(typed: string, unit: Unit): string {
  const fold = (text: string): string => text.normalize('NFKC').trim().toLowerCase();
  const [, number, suffix] = /^([\d.,_ ]{1,200}) (\S+)$/.exec(fold(typed)) ?? [],
    example = `1500${unit.decimals ? '.5' : ''} ${suffixOf(unit)}`;
  try {
    if (suffix === fold(suffixOf(unit)))
      return String(wholeNumber(`${number.trim().replace(/^\./, '0.')}e${unit.decimals}`));
    if (unit.decimals === 18 || !/(gwei|ether)$/.test(fold(typed))) return String(wholeNumber(typed));
  } catch {
    /* The error below fits the token better. */
  }
  throw new Error(
    t(
      `enter the amount and its symbol, such as “${example}”, without commas and with at most ${unit.decimals} decimal places`,
      `请输入金额及代币符号，如“${example}”，不能含逗号，且最多 ${unit.decimals} 位小数`,
    ),
  );
}
