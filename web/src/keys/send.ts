// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// From what a form wants to a decided transaction.
import { keccak256, randomBytes, SigningKey } from 'ethers/crypto';
import { Transaction as Envelope } from 'ethers/transaction';
import { hexlify, toQuantity } from 'ethers/utils';
import { encodeCall, signatureOf, type Entry } from '../abi/coding';
import { abiOf, explained, requireUnusedPath } from '../abi/contracts';
import type { Value } from '../abi/values';
import { ApiError, askForConsent } from '../api/client';
import { command, groupOptions } from '../api/equivalents';
import { callGroup, refresh, status, web3 } from '../api/node';
import type { Transaction } from '../api/types';
import { t } from '../text/language';
import { unitOfCall } from '../tokens/amounts';
import { fromOption, type Account } from './accounts';
import { chooseFees, type Call } from './fees';
import { signNative, type NativeCall } from './native';
import { DUPLICATE_STATUS, PaymentId } from './payment-ids';
import { acceptingData, unacceptedRisks } from './risks';

export interface Order {
  to?: string; // none: it deploys
  data: string;
  value?: bigint;
  abi?: Entry[]; // for the errors of a contract that is not saved yet
  command: string; // that does the same
  answersCode?: boolean; // a built-in contract, which refuses with a negative number
  byPath?: NativeCall; // a deployment that is sent instead of `data`, which is then only simulated
}

interface Wallet {
  request: (asked: { method: string; params?: unknown[] }) => Promise<unknown>;
}

export function wallet(): Wallet {
  const found = (window as { ethereum?: Wallet }).ethereum;
  if (!found) throw new Error(t('no browser wallet found', '未检测到浏览器钱包'));
  return found;
}

export async function askSigner<Answer>(
  signer: { url: string; token: string },
  method: string,
  ...params: unknown[]
): Promise<Answer> {
  const asked = {
    method: 'POST',
    headers: { Authorization: `Bearer ${signer.token}` },
    body: JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }),
  };
  const response = await fetch(signer.url, asked).catch(() => {
    throw new Error(t(`cannot connect to ${signer.url}`, `无法连接 ${signer.url}`));
  });
  const { result, error } = await response.json();
  if (error) throw new Error(error.message);
  return result;
}

/** The function and its values, where a command line can hold each as one plain word; else the encoded call. */
export function callWords(entry: Entry, values: Value[], answers = ''): string[] {
  const isPlain = (value: Value): boolean => !Array.isArray(value) && !/^-|\0/.test(String(value));
  const isSimple =
    values.every(isPlain) && /^\w+$/.test(entry.name) && !(signatureOf(entry) + answers).includes('function');
  const hasGroupSelector = entry.kind !== 'stylus' || !status.value?.is_sm;
  return isSimple && hasGroupSelector
    ? [signatureOf(entry) + answers, ...values.map(String)]
    : ['--data', encodeCall(entry, values)];
}

export const sendOptions = (value?: bigint, needsNativePort = false): string[] => [
  ...(value ? ['--value', String(value)] : []),
  '--from',
  fromOption(),
  ...groupOptions(needsNativePort),
];

export function orderOf(to: string, entry: Entry, values: Value[], value?: bigint): Order {
  return {
    to,
    value,
    data: encodeCall(entry, values),
    command: command('contract', 'send', to, ...callWords(entry, values), ...sendOptions(value)),
  };
}

export function builtInOrder(to: string, entry: Entry, values: Value[]): Order {
  return { ...orderOf(to, entry, values), answersCode: true };
}

interface Fields extends Call {
  gas: string;
  chainId: string;
  maxFeePerGas: string;
  maxPriorityFeePerGas: string;
}

async function signed(from: Exclude<Account, { kind: 'wallet' }>, fields: Fields, id?: PaymentId): Promise<string> {
  const { is_sm: isSm, chain, group, number } = status.value!;
  if (isSm && from.kind === 'signer')
    return askSigner(
      from,
      'hanse_signTransaction',
      { ...fields, idempotencyKey: id?.text },
      chain,
      group,
      number + 500,
    );
  const nonce = await web3<string>('eth_getTransactionCount', from.address, 'pending');
  if (from.kind === 'signer') return askSigner(from, 'eth_signTransaction', { ...fields, nonce });
  const envelope = Envelope.from({ ...fields, from: undefined, type: 2, nonce: Number(nonce), gasLimit: fields.gas });
  envelope.signature = new SigningKey(from.secret).sign(envelope.unsignedHash);
  return envelope.serialized;
}

export interface Submitted {
  hash: string;
  transaction?: string; // what was sent to the node, unless a wallet or an earlier attempt sent it
  id?: PaymentId;
  isRepeat?: boolean;
}

function adviceFor(id?: PaymentId): string {
  return id
    ? t(
        'The transaction may still be executed. Send it again to see its outcome: it will not be executed twice.',
        '交易仍可能被执行。再次发送即可查看结果，不会重复执行。',
      )
    : t(
        'The transaction may still be executed, so check its status before resending.',
        '交易仍可能被执行：重发前请先查询。',
      );
}

async function sendSigned(transaction: string, native: boolean, id?: PaymentId): Promise<Submitted> {
  const { hash } = await callGroup<{ hash: string }>('send', { transaction, native }).catch(error => {
    const isRejection = error instanceof ApiError && error.status >= 400 && error.status < 500;
    const hashNote = native ? '' : ` ${t('Its hash is', '交易哈希为')} ${keccak256(transaction)}`;
    throw isRejection ? error : new Error(`${error.message} ${adviceFor(id)}${hashNote}`);
  });
  return { hash, transaction, id };
}

// An estimate does not include the entries for a path and its directories.
const PATH_GAS = 500_000n;

async function deployAtPath(from: Account, call: NativeCall, gas: bigint, id?: PaymentId): Promise<Submitted> {
  if (from.kind !== 'browser')
    throw new Error(
      t(
        'Wallets and signing services cannot deploy at a path. Clear the path, or use the equivalent command.',
        '钱包和签名服务不支持按路径部署：请清空路径，或使用等效命令。',
      ),
    );
  await requireUnusedPath(call.to);
  const { chain, group, number } = status.value!;
  const transaction = signNative(from.secret, {
    ...call,
    gas,
    chain,
    group,
    blockLimit: number + 500,
    nonce: (id?.noncePrefix ?? '') + hexlify(randomBytes(16)).slice(2),
  });
  return sendSigned(transaction, true, id);
}

async function sendByWallet(fields: Fields): Promise<string> {
  if (BigInt(String(await wallet().request({ method: 'eth_chainId' }))) !== BigInt(fields.chainId))
    await wallet().request({ method: 'wallet_switchEthereumChain', params: [{ chainId: fields.chainId }] });
  return String(await wallet().request({ method: 'eth_sendTransaction', params: [fields] }));
}

async function submitOnce(from: Account, order: Order, onSimulated?: () => void): Promise<Submitted> {
  const call = { from: from.address, to: order.to, data: order.data, value: toQuantity(order.value ?? 0n) };
  const id = PaymentId.of(from.address, [call.to, call.data, call.value, order.byPath?.to]);
  if (id?.isKept) onSimulated?.(); // A failure no longer means that nothing was sent.
  const first = await id?.firstTransaction();
  if (first) return { hash: first, id, isRepeat: true };
  const asked = id && !status.value!.is_sm ? { ...call, accessList: id.accessList } : call;
  const abi = order.abi ?? (await abiOf(order.to ?? null));
  const unit = await unitOfCall(order.to, order.data);
  const needed = BigInt(await explained(web3<string>('eth_estimateGas', asked), abi, unit));
  onSimulated?.();
  const { gas, price } = await chooseFees(asked, order.byPath ? needed + PATH_GAS : needed);
  id?.keep();
  if (order.byPath) return deployAtPath(from, order.byPath, gas, id);
  const fields = {
    ...asked,
    gas: toQuantity(gas),
    chainId: toQuantity(status.value!.chain_id),
    maxFeePerGas: toQuantity(price),
    maxPriorityFeePerGas: toQuantity(price),
  };
  if (from.kind === 'wallet') return { hash: await sendByWallet(fields), id };
  return sendSigned(await signed(from, fields, id), status.value!.is_sm, id);
}

/** A call that would revert is not sent, and a risky one only if the user agrees. Pass the result to `decided`. */
export async function submit(from: Account, order: Order, onSimulated?: () => void): Promise<Submitted> {
  try {
    return await submitOnce(from, order, onSimulated);
  } catch (error) {
    const found = unacceptedRisks(error);
    if (!found) throw error;
    await askForConsent(found.reason, found.risks);
    return submit(from, { ...order, data: acceptingData(order.data, found.risks) }, onSimulated);
  }
}

/** Waits through a restart of the node, for a minute. For a duplicate, it returns the payment's first transaction. */
export async function decided({ hash, id }: Submitted): Promise<Transaction> {
  for (let pause = 20, waited = 0; waited < 60_000; waited += pause, pause = Math.min(2 * pause, 1_000)) {
    await new Promise(done => setTimeout(done, pause));
    const found = await callGroup<Transaction>('transaction', { hash }).catch(error => {
      if (!(error instanceof ApiError) || error.status === 401) throw error;
    });
    if (!found || found.block === null) continue;
    const first = found.status === DUPLICATE_STATUS ? await id?.firstTransaction() : undefined;
    if (first && first !== hash) return decided({ hash: first, id });
    await refresh();
    id?.forget();
    return found;
  }
  throw new Error(`${t('Not confirmed after one minute.', '一分钟后仍未确认。')} ${adviceFor(id)}`);
}
