// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a proof says, or why it does not hold, in sentences. They are drawn as text; what others wrote passes through visible().
import { type AccountFact, type Facts, fieldsOf, type Log, type RowFact, type Rule } from '@hanse/verifier';
import { cut, visible } from '../text/format';
import { t } from '../text/language';

const SHOWN_MAX = 2_000;

const quoted = (text: string): string => `"${visible(cut(text, SHOWN_MAX)).replaceAll('"', '\\"')}"`;

// As text where all of it can be read as such.
function shown(hex: string): string {
  const digits = hex.slice(2, 2 + 8 * SHOWN_MAX).match(/../g) ?? [];
  const text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(Uint8Array.from(digits, byte => parseInt(byte, 16)));
  return visible(text) === text && !text.includes('\ufffd') ? quoted(text) : cut(hex, SHOWN_MAX);
}

function ofAccount({ address, exists, balance, nonce, code_hash, slots }: AccountFact, block: number): string[] {
  return [
    exists
      ? t(`After block ${block} the account ${address} had a balance of ${balance} wei, the nonce ${nonce} and the code hash ${code_hash}.`,
        `区块 ${block} 之后，账户 ${address} 的余额为 ${balance} wei，nonce 为 ${nonce}，代码哈希为 ${code_hash}。`)
      : t(`After block ${block} the account ${address} did not exist.`, `区块 ${block} 之后，账户 ${address} 不存在。`),
    ...slots.map(({ slot, value }) => t(`Its slot 0x${BigInt(slot).toString(16)} held ${value}, which is ${BigInt(value)} as a number.`,
      `其存储槽 0x${BigInt(slot).toString(16)} 的值为 ${value}，即数值 ${BigInt(value)}。`)),
  ];
}

function ofRow({ table, row, value }: RowFact, block: number): string {
  return value === null
    ? t(`After block ${block} the table ${quoted(table)} had no row with the key ${shown(row)}.`, `区块 ${block} 之后，表 ${quoted(table)} 中没有键为 ${shown(row)} 的行。`)
    : t(`After block ${block} the row ${shown(row)} of the table ${quoted(table)} held ${shown(value)}.`,
      `区块 ${block} 之后，表 ${quoted(table)} 中键为 ${shown(row)} 的行的值为 ${shown(value)}。`);
}

function ofFields({ value }: RowFact): string[] {
  const fields = value === null ? undefined : fieldsOf(value)?.map(shown).join(', ');
  return fields ? [t(`In a table with fields those bytes are the values ${fields}.`, `在含字段的表中，这些字节表示的值为 ${fields}。`)] : [];
}

const ofLog = ({ address, topics, data }: Log, place: number): string =>
  t(`Its event ${place} came from ${address}, with the topics [${topics.join(', ')}] and the data ${cut(data, SHOWN_MAX)}.`,
    `其事件 ${place} 来自 ${address}，主题为 [${topics.join(', ')}]，数据为 ${cut(data, SHOWN_MAX)}。`);

export function sentencesOf({ fact, block: { number, hash } }: Facts): string[] {
  if (fact.kind === 'block') return [t(`Block ${number} has the hash ${hash}.`, `区块 ${number} 的哈希为 ${hash}。`)];
  if (fact.kind === 'account') return ofAccount(fact, number);
  if (fact.kind === 'row') return [ofRow(fact, number), ...ofFields(fact)];
  const input = cut(fact.input, SHOWN_MAX), sent = [
    t(`The transaction ${fact.hash} is number ${fact.index} of block ${number}.`, `交易 ${fact.hash} 位于区块 ${number} 中，序号为 ${fact.index}。`),
    t(`${fact.from} sent it to ${fact.to ?? 'create a contract'}, with a value of ${fact.value} wei and the input ${input}.`,
      `该交易由 ${fact.from} ${fact.to ? `发送至 ${fact.to}` : '发送以创建合约'}，金额为 ${fact.value} wei，输入为 ${input}。`),
  ];
  if (fact.kind === 'transaction') return [...sent, t('Whether it succeeded, this proof does not say; that of its receipt does.', '本证明不说明交易是否成功，其回执的证明才能说明。')];
  if (!fact.succeeded) return [...sent, t('It failed: its value did not move, and what it did was undone.', '交易失败：金额未转移，其操作已回滚。')];
  return [...sent, t(`It succeeded, and has ${fact.logs.length} event(s).`, `交易成功，共有 ${fact.logs.length} 个事件。`),
    ...(fact.kind === 'event' ? [ofLog(fact.logs[fact.log], fact.log)] : fact.logs.map(ofLog))];
}

export const refusalOf = (rule: Rule): string => ({
  file: t('This is not a proof file.', '这不是证明文件。'),
  genesis: t('The genesis cannot be read, or the proof is of another group.', '创世配置无法读取，或该证明属于其他群组。'),
  header: t('The proof does not hold: a header does not fit its epoch.', '证明不成立：区块头与其纪元不符。'),
  signatures: t('The proof does not hold: its signatures are not those of a quorum.', '证明不成立：签名有误或未达到法定权重。'),
  epoch: t('The proof does not hold: a change of members is not proved.', '证明不成立：成员变更未得到证明。'),
  claim: t('The proof does not hold: the block does not bear out what it claims.', '证明不成立：区块不支持其声明的内容。'),
})[rule];
