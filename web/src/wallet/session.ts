// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The wallets that are open in this tab. Their keys are only in memory, until the user leaves the wallet's page.
import { computed, shallowReactive } from 'vue';
import { parseAddress } from '../abi/values';
import { group } from '../api/node';
import { AMOUNT_MAX, ConfidentialError, fromHex, loadProver, SecretKey, TokenState } from '@hanse/wallet';
import { localStorageNotes, Wallet, type Connection, type ErrorCode } from '@hanse/wallet';
import { account } from '../keys/accounts';
import { addressOf, secretIn } from '../keys/secrets';
import { formatAmount, parseAmount, type Currency } from '../text/amounts';
import { visible } from '../text/format';
import { isChinese, t } from '../text/language';
import { readOptional, unitOf } from '../tokens/metadata';
import { connect } from './connection';

export interface Token extends Currency {
  address: string;
}

export interface OpenWallet {
  wallet: Wallet;
  connection: Connection;
  token: Token;
}

const CHINESE_ERRORS: Record<ErrorCode, string> = {
  invalid_input: '输入无效',
  wrong_key: '加密密钥不匹配',
  not_registered: '账户尚未注册加密密钥',
  insufficient_balance: '保密余额不足',
  invalid_receipt: '付款凭证无效',
  earlier_payment: '有一笔付款已经或可能已经执行，请先确认其结果',
  unconfirmed: '本次付款未执行',
};

const wallets = shallowReactive(new Map<string, OpenWallet>());
let visit = 0;
export const walletId = computed(() => `${group.value} ${account.value?.address}`);
export const currentWallet = computed(() => wallets.get(walletId.value));

/** Starts the client's errors with a summary in the page's language. */
export async function translated<Result>(work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof ConfidentialError) || !isChinese.value) throw error;
    throw new Error(`${CHINESE_ERRORS[error.code]}（${error.message}）`, { cause: error });
  }
}

export async function readToken(typed: string): Promise<Token> {
  const address = parseAddress(typed);
  const [{ symbol, decimals }, epoch] = await Promise.all([
    unitOf(address),
    readOptional(address, 'auditorEpoch() returns (uint32)'),
  ]);
  if (decimals === undefined || epoch === undefined)
    throw new Error(t('This address is not a confidential token.', '该地址不是保密代币合约。'));
  return { address, symbol, decimals };
}

async function openKey(keyFile: string, password: string, owner: string): Promise<SecretKey> {
  if (!keyFile.trim().startsWith('{'))
    throw new Error(t('Choose an encrypted key file in JSON format.', '请选择 JSON 格式的加密密钥文件。'));
  const seed = await secretIn(keyFile, password);
  if (addressOf(seed) === owner)
    throw new Error(
      t(
        "This is the account's signing key. Use a separate key file for encryption.",
        '这是该账户的签名私钥，请使用单独的加密密钥文件。',
      ),
    );
  return new SecretKey(fromHex(seed));
}

/** Opens the signing account's wallet with its key file, and any earlier ones. Throws if the account has another key. */
export async function openWallet(tokenAddress: string, keyFiles: string[], password: string): Promise<void> {
  const id = walletId.value;
  const ownVisit = visit;
  const owner = account.value!.address;
  const connection = connect(parseAddress(tokenAddress), owner);
  const token = await readToken(tokenAddress);
  const [key, ...earlierKeys] = await Promise.all(keyFiles.map(file => openKey(file, password, owner)));
  await loadProver();
  const wallet = new Wallet(connection, owner, key, localStorageNotes, earlierKeys);
  const state = await TokenState.latest(connection);
  if ((await state.account(owner)).key) await wallet.funds(state);
  if (visit === ownVisit) wallets.set(id, { wallet, connection, token });
}

/** Also discards a wallet that is still being opened. */
export function lockAllWallets(): void {
  visit++;
  wallets.clear();
}

/** Converts whole tokens to base units, within the limits of a confidential amount. */
export function amountIn(typed: string, token: Token): bigint {
  const amount = parseAmount(typed, token);
  if (amount > 0n && amount <= AMOUNT_MAX) return amount;
  const most = describeAmount(AMOUNT_MAX, token);
  throw new Error(t(`Enter an amount above 0 and up to ${most}.`, `请输入大于 0 且不超过 ${most} 的金额。`));
}

export function describeAmount(amount: bigint | undefined, { symbol, decimals }: Token): string {
  if (amount === undefined) return t('Unreadable: needs an earlier key', '无法读取：需要旧密钥');
  return formatAmount(amount, { symbol: visible(symbol).slice(0, 16), decimals });
}
