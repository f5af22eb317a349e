// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fabric's codes, as people read them.
import { t } from '../text/language';
import type { KeyAccess, Ordering } from './types';

const CAUSES: Record<string, [string, string]> = {
  MVCC_READ_CONFLICT: [
    'Another transaction modified a key that this transaction read.',
    '本交易读取某个键之后，该键被另一笔交易修改。',
  ],
  PHANTOM_READ_CONFLICT: [
    'Another transaction modified a key range that this transaction read.',
    '本交易读取某个键范围之后，该范围被另一笔交易修改。',
  ],
  ENDORSEMENT_POLICY_FAILURE: ['The endorsements do not satisfy the policy.', '背书不满足背书策略。'],
  DUPLICATE_TXID: ['Duplicate transaction ID.', '交易 ID 重复。'],
  BAD_PROPOSAL_TXID: ['The transaction ID does not match the nonce and creator.', '交易 ID 与其随机数和创建者不符。'],
  BAD_CREATOR_SIGNATURE: [
    'The transaction has no valid signature from a channel member.',
    '交易没有通道成员的有效签名。',
  ],
  INVALID_CHAINCODE: ['The channel has no matching chaincode definition.', '通道上没有与交易相符的链码定义。'],
  ILLEGAL_WRITESET: ['The write set contains a prohibited write.', '写集包含不允许的写入。'],
  INVALID_WRITESET: ['CouchDB does not accept one of the keys or values.', 'CouchDB 不接受其中某个键或值。'],
  INVALID_CONFIG_TRANSACTION: ['The configuration update is invalid.', '配置变更无效。'],
  TARGET_CHAIN_NOT_FOUND: ['The transaction is for a different channel.', '交易属于另一个通道。'],
  UNSUPPORTED_TX_PAYLOAD: ['Unsupported transaction type.', '不支持的交易类型。'],
  NIL_ENVELOPE: ['The envelope is empty.', '交易信封为空。'],
  BAD_PAYLOAD: ['The payload cannot be decoded.', '无法解码交易载荷。'],
  BAD_COMMON_HEADER: ['The header is malformed or incomplete.', '交易头格式有误或不完整。'],
  BAD_HEADER_EXTENSION: ['The chaincode name in the header cannot be decoded.', '无法解码交易头中的链码名称。'],
  INVALID_ENDORSER_TRANSACTION: [
    'The transaction is malformed or does not match the endorsed proposal.',
    '交易格式有误，或与已背书的提案不符。',
  ],
  BAD_RESPONSE_PAYLOAD: ['The endorsed response cannot be decoded.', '无法解码已背书的响应。'],
  BAD_RWSET: ['The read and write set cannot be decoded.', '无法解码读写集。'],
  INVALID_OTHER_REASON: ['The peer rejected the transaction.', '交易被 Peer 节点拒绝。'],
};

const ORDERER_WORDS: Record<string, [string, string]> = {
  consenter: ['consenter', '共识排序节点'],
  follower: ['follower', '跟随排序节点'],
  active: ['active', '运行中'],
  inactive: ['inactive', '未启用'],
  onboarding: ['catching up', '同步中'],
  failed: ['failed', '故障'],
};

const ACCESS_NAMES: Record<KeyAccess['kind'], [string, string]> = {
  read: ['read', '读取'],
  range: ['range query', '范围查询'],
  range_read: ['range result', '范围结果'],
  write: ['write', '写入'],
  delete: ['delete', '删除'],
  purge: ['purge', '清除'],
  metadata: ['set metadata', '设置元数据'],
};

const DEFINITION_FIELDS: Record<string, [string, string]> = {
  EndorsementInfo: ['version or initialisation', '版本或初始化要求'],
  ValidationInfo: ['endorsement policy', '背书策略'],
  Collections: ['collections', '私有数据集合'],
};

export const accessName = (kind: KeyAccess['kind']): string => t(...ACCESS_NAMES[kind]);
export const definitionField = (name: string): string =>
  Object.hasOwn(DEFINITION_FIELDS, name) ? t(...DEFINITION_FIELDS[name]) : name;

/** The codes that are not listed each name a part that cannot be read. */
export const causeOf = (code: string): string =>
  Object.hasOwn(CAUSES, code) ? t(...CAUSES[code]) : t('The transaction is malformed.', '交易格式有误。');
export const ordererWord = (name: string): string =>
  Object.hasOwn(ORDERER_WORDS, name) ? t(...ORDERER_WORDS[name]) : name;

export function orderingInWords({ kind, consenters, may_fail: mayFail }: Ordering): string {
  const among = `${consenters} ${consenters === 1 ? 'consenter' : 'consenters'}: tolerates ${mayFail}`;
  const faults = mayFail === 1 ? 'fault' : 'faults';
  return kind === 'raft'
    ? t(
        `Raft, ${among} crash ${faults}, but no Byzantine faults`,
        `Raft，${consenters} 个共识节点：可容忍 ${mayFail} 个节点宕机，不支持拜占庭容错`,
      )
    : t(
        `PBFT, ${among} crash or Byzantine ${faults}`,
        `PBFT，${consenters} 个共识节点：可容忍 ${mayFail} 个节点宕机或作恶`,
      );
}
