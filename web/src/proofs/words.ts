// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a proof says, or why it does not hold, in sentences. They are drawn as text; what others wrote passes through visible().
import { type AccountFact, type Facts, fieldsOf, type Log, type RowFact, type Rule } from '@hanse/verifier';
import { coinAmount, cut, visible } from '../text/format';
import { t } from '../text/language';

const SHOWN_MAX = 2_000;
// The hashes of no bytes, with Keccak-256 and with SM3.
const NO_CODE = [
  '0xc5d2460186f7233c927e7db2dcc703c0e500b653ca82273b7bfad8045d85a470',
  '0x1ab21d8355cfa17f8e61194831e81a8f22bec8c728fefb747ed035eb5082aa2b',
];

const quoted = (text: string): string => `"${visible(cut(text, SHOWN_MAX)).replaceAll('"', '\\"')}"`;

// As text where all of it can be read as such.
function shown(hex: string): string {
  const digits = hex.slice(2, 2 + 8 * SHOWN_MAX).match(/../g) ?? [];
  const text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(
    Uint8Array.from(digits, byte => parseInt(byte, 16)),
  );
  return visible(text) === text && !text.includes('\ufffd') ? quoted(text) : cut(hex, SHOWN_MAX);
}

function ofAccount({ address, exists, balance, nonce, code_hash, slots }: AccountFact, block: number): string[] {
  const hasCode = !NO_CODE.includes(code_hash);
  return [
    exists
      ? t(
          `After block ${block}, account ${address} had a balance of ${coinAmount(BigInt(balance))} (${balance} wei), nonce ${nonce} and ${hasCode ? `code hash ${code_hash}` : 'no code'}.`,
          `区块 ${block} 之后，账户 ${address} 的余额为 ${coinAmount(BigInt(balance))}（${balance} wei），nonce 为 ${nonce}，${hasCode ? `代码哈希为 ${code_hash}` : '没有代码'}。`,
        )
      : t(`After block ${block}, account ${address} did not exist.`, `区块 ${block} 之后，账户 ${address} 不存在。`),
    ...slots.map(({ slot, value }) =>
      t(
        `Storage slot 0x${BigInt(slot).toString(16)} contained ${value} (decimal ${BigInt(value)}).`,
        `存储槽 0x${BigInt(slot).toString(16)} 的值为 ${value}（十进制 ${BigInt(value)}）。`,
      ),
    ),
  ];
}

function ofRow({ table, row, value }: RowFact, block: number): string {
  return value === null
    ? t(
        `After block ${block}, table ${quoted(table)} had no row with key ${shown(row)}.`,
        `区块 ${block} 之后，表 ${quoted(table)} 中没有键为 ${shown(row)} 的行。`,
      )
    : t(
        `After block ${block}, row ${shown(row)} of table ${quoted(table)} contained ${shown(value)}.`,
        `区块 ${block} 之后，表 ${quoted(table)} 中键为 ${shown(row)} 的行的值为 ${shown(value)}。`,
      );
}

function ofFields({ value }: RowFact): string[] {
  const fields = value === null ? undefined : fieldsOf(value)?.map(shown).join(', ');
  return fields
    ? [t(`If the table has fields, their values are ${fields}.`, `若该表包含字段，则字段值为 ${fields}。`)]
    : [];
}

const ofLog = ({ address, topics, data }: Log, place: number): string =>
  t(
    `Event ${place} was emitted by ${address}, with topics [${topics.join(', ')}] and data ${cut(data, SHOWN_MAX)}.`,
    `事件 ${place} 由 ${address} 触发，主题为 [${topics.join(', ')}]，数据为 ${cut(data, SHOWN_MAX)}。`,
  );

export function sentencesOf({ fact, block: { number, hash } }: Facts): string[] {
  if (fact.kind === 'block') return [t(`Block ${number} has hash ${hash}.`, `区块 ${number} 的哈希为 ${hash}。`)];
  if (fact.kind === 'account') return ofAccount(fact, number);
  if (fact.kind === 'row') return [ofRow(fact, number), ...ofFields(fact)];
  const input = cut(fact.input, SHOWN_MAX),
    sent = [
      t(
        `Transaction ${fact.hash} is at index ${fact.index} in block ${number}.`,
        `交易 ${fact.hash} 位于区块 ${number} 中，序号为 ${fact.index}。`,
      ),
      t(
        `${fact.from} sent it to ${fact.to ?? 'create a contract'}, with a value of ${fact.value} wei and input ${input}.`,
        `该交易由 ${fact.from} ${fact.to ? `发送至 ${fact.to}` : '发送以创建合约'}，金额为 ${fact.value} wei，输入为 ${input}。`,
      ),
    ];
  if (fact.kind === 'transaction')
    return [
      ...sent,
      t(
        'This proof does not show whether it succeeded; use a receipt proof for that.',
        '此证明不包含执行结果；如需确认交易是否成功，请使用回执证明。',
      ),
    ];
  if (!fact.succeeded)
    return [
      ...sent,
      t('It failed: no value was transferred, and its changes were reverted.', '交易失败：金额未转移，其操作已回滚。'),
    ];
  return [
    ...sent,
    t(
      `It succeeded and emitted ${fact.logs.length} event${fact.logs.length === 1 ? '' : 's'}.`,
      `交易成功，共有 ${fact.logs.length} 个事件。`,
    ),
    ...(fact.kind === 'event' ? [ofLog(fact.logs[fact.log], fact.log)] : fact.logs.map(ofLog)),
  ];
}

export const refusalOf = (rule: Rule): string =>
  ({
    file: t('Invalid proof file.', '证明文件格式无效。'),
    genesis: t(
      'The genesis is invalid, or the proof is for a different group.',
      '创世配置无法读取，或该证明属于其他群组。',
    ),
    header: t('Verification failed: a block header does not match its epoch.', '验证失败：区块头与所属纪元不符。'),
    signatures: t(
      'Verification failed: the signatures are invalid or do not form a quorum.',
      '验证失败：签名无效或未达到法定权重。',
    ),
    epoch: t('Verification failed: a membership change could not be verified.', '验证失败：无法验证成员变更。'),
    claim: t('Verification failed: the claimed data does not match the block.', '验证失败：声明的数据与区块不符。'),
  })[rule];
