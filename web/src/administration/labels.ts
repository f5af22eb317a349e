// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How the forms present each task parameter. An entry named TASK.PARAMETER applies to that task only.
import { t } from '../text/language';

type Text = [english: string, chinese: string];

const LABELS: Record<string, { label: Text; hint?: Text | string; isAdvanced?: boolean }> = {
  account: { label: ['Account', '账户'], hint: '0x…' },
  accounts: { label: ['Accounts that the client owns', '客户端拥有的账户'], hint: '0x…, 0x…' },
  add_orderer: { label: ['Local orderer to add', '要添加的本地排序节点'], hint: 'node4' },
  against: { label: ['Vote against', '投反对票'] },
  anchors: { label: ['Anchor peers', '锚节点'], hint: 'Org1MSP=peer0.example.com:7051' },
  arguments: {
    label: ['Arguments', '参数'],
    hint: ['For a setting: tx_count_limit 2000', '修改配置示例：tx_count_limit 2000'],
  },
  block: { label: ['Block number', '区块号'] },
  block_size: { label: ['Transactions per block', '每个区块的交易数上限'] },
  blocks: { label: ['Duration in blocks', '持续区块数'], hint: '10000' },
  ca: { label: ['CA name or fingerprint', 'CA 名称或指纹'], hint: 'chain0-ca' },
  ca_certificate: { label: ['CA certificate (PEM)', 'CA 证书（PEM）'] },
  certificate: { label: ['Certificate (PEM)', '证书（PEM）'] },
  chaincode: { label: ['Chaincode name', '链码名称'] },
  change: { label: ['Type of change', '变更类型'] },
  channel: { label: ['Channel', '通道'], hint: ['For example, mychannel', '例如 mychannel'] },
  client: { label: ['Client name', '客户端名称'], hint: ['For example, payments', '例如 payments'] },
  collect_signatures: {
    label: ['Download for others to sign, instead of submitting', '不提交，下载后交由其他机构签名'],
  },
  collections: { label: ['Private data collections (JSON)', '私有数据集合（JSON）'] },
  consensus: { label: ['Consensus', '共识算法'] },
  csv: { label: ['Format as CSV', '输出为 CSV'] },
  days: { label: ['Validity in days', '有效天数'] },
  decision: { label: ['Decision file', '决议文件'] },
  epoch_blocks: {
    label: ['Blocks between rotations (rPBFT)', '轮换间隔区块数（rPBFT）'],
    hint: '1000',
    isAdvanced: true,
  },
  epoch_sealers: { label: ['Active sealers (rPBFT)', '每轮共识节点数（rPBFT）'], hint: '4', isAdvanced: true },
  expiry: { label: ['Voting period', '投票期限'], hint: ['Default: 7d', '默认 7d'], isAdvanced: true },
  expiry_blocks: { label: ['Voting period in blocks', '投票期限（区块数）'], hint: '604800', isAdvanced: true },
  force: {
    label: ['Force, even if a group or channel loses its quorum and stalls', '强制执行：即使群组或通道将因此停止出块'],
    isAdvanced: true,
  },
  from_block: { label: ['First block', '起始区块'], hint: '0' },
  fund_test_accounts: {
    label: [
      'Fund the public test accounts and create no committee (development only)',
      '为公开测试账户充值且不设委员会（仅限开发）',
    ],
    isAdvanced: true,
  },
  genesis: { label: ['Genesis file', '创世文件'] },
  genesis_block: { label: ['Genesis block', '创世区块'] },
  governors: { label: ['Governor accounts', '治理委员账户'], hint: '0x…, 0x…' },
  group: { label: ['Group', '群组'] },
  groups: { label: ['Groups', '群组'], hint: ['Default: the initial groups', '默认为初始群组'] },
  holders: { label: ['Node or client names', '节点或客户端名称'], hint: 'node2, payments' },
  hosts: { label: ['Host names or IP addresses', '主机名或 IP 地址'], hint: 'rpc.example.com, 10.0.0.5' },
  init_required: { label: ['Require a call to Init', '要求先调用 Init'], isAdvanced: true },
  key_id: { label: ['Key ID', '密钥 ID'], hint: ['Default: all credentials', '默认为全部凭据'] },
  log_only: { label: ['Only log the requests that would be denied', '仅记录将被拒绝的请求'] },
  irreversible: {
    label: ['Proceed even if the change can never be undone', '即使该变更无法撤销也继续执行'],
    isAdvanced: true,
  },
  keep_governor: { label: ['Let the node’s governor keep its vote', '保留该节点治理委员的投票权'], isAdvanced: true },
  lose_history: {
    label: ['Proceed even if no remaining member has the old blocks', '即使其余成员都没有历史区块也继续执行'],
    isAdvanced: true,
  },
  method: { label: ['JSON-RPC method', 'JSON-RPC 方法'], hint: 'eth_sendRawTransaction' },
  msp_id: { label: ['MSP ID', 'MSP ID'], hint: 'Org5MSP' },
  native: {
    label: ['Use FISCO BCOS semantics in contracts (permanent)', '合约使用 FISCO BCOS 语义（不可更改）'],
    isAdvanced: true,
  },
  needed: { label: ['Signatures required', '所需签名数'], hint: '1' },
  new_group: { label: ['Group ID', '群组 ID'], hint: ['For example, trade', '例如 trade'] },
  new_key: { label: ['Also generate new keys', '同时生成新密钥'] },
  no_proposal: { label: ['Skip the committee vote', '跳过委员会投票'], isAdvanced: true },
  node: {
    label: ['Node', '节点'],
    hint: ['A local name such as node4, or a node ID', '本地节点名（如 node4）或节点 ID'],
  },
  node_request: { label: ['Node request file', '节点申请文件'] },
  nodes: {
    label: ['Local nodes', '本地节点'],
    hint: ['Default: all. For example, node0, node1', '默认为全部，例如 node0, node1'],
  },
  observers: {
    label: ['Observers', '观察节点'],
    hint: ['Node IDs, separated by commas', '节点 ID，用逗号分隔'],
    isAdvanced: true,
  },
  open: {
    label: [
      'Create no committee, so that any account can change members and settings',
      '不设委员会：任何账户均可修改成员和配置',
    ],
    isAdvanced: true,
  },
  organisation: { label: ['Organisation name', '机构名称'], hint: 'bank-e' },
  overlap: { label: ['How long older keys stay valid', '旧密钥的过渡期'], hint: '24h' },
  package: { label: ['Chaincode package (.tar.gz)', '链码包（.tar.gz）'] },
  password: {
    label: ['CA password', 'CA 密码'],
    hint: ['Only if the CA key is encrypted', '仅当 CA 私钥已加密时填写'],
  },
  policy: {
    label: ['Endorsement policy', '背书策略'],
    hint: ['Default: a majority of the organisations', '默认为多数机构'],
  },
  proposal: { label: ['Proposal ID', '提案 ID'] },
  remove_orderer: { label: ['Orderer to remove', '要移除的排序节点'], hint: 'HOST:PORT' },
  remove_orgs: { label: ['Organisations to remove', '要移除的机构'], hint: 'Org5MSP' },
  request_id: { label: ['Request ID', '请求 ID'] },
  revocation_list: { label: ['Revocation list (PEM)', '吊销列表（PEM）'] },
  role: {
    label: ['Role', '角色'],
    hint: ['A role of the policy: app, reader, admin', '策略中的角色：app、reader、admin'],
  },
  seal: { label: ['Promote to sealer once in sync', '同步完成后设为共识节点'] },
  sealers: {
    label: ['Sealers of other organisations', '其他机构的共识节点'],
    hint: ['Node IDs, separated by commas', '节点 ID，用逗号分隔'],
    isAdvanced: true,
  },
  service: { label: ['Service', '服务'], hint: ['For example, rpc1', '例如 rpc1'] },
  settings: { label: ['Initial settings', '初始配置'], hint: 'tx_count_limit=2000', isAdvanced: true },
  signers: { label: ['Signer accounts', '签名人账户'], hint: '0x…, 0x…' },
  signing_request: { label: ['Certificate signing request', '证书签名请求'] },
  sm: { label: ['Use SM2 and SM3', '使用国密算法（SM2、SM3）'] },
  snapshot: { label: ['Sync from a state snapshot', '从状态快照同步'] },
  sort_by: { label: ['Sort by', '排序依据'] },
  tls_ca_certificate: { label: ['TLS CA certificate (PEM)', 'TLS CA 证书（PEM）'] },
  to_block: { label: ['Last block', '结束区块'], hint: ['Default: the latest', '默认为最新区块'] },
  top: { label: ['Number of accounts', '账户数量'] },
  topic: { label: ['AMOP topic', 'AMOP 主题'] },
  update: { label: ['Update file', '配置更新文件'] },
  version: { label: ['Version', '版本'] },
  voting_group: { label: ['Group whose committee votes', '负责投票的群组'], isAdvanced: true },
  web3: { label: ['Serve Ethereum clients at /groups/ID', '在 /groups/ID 为以太坊客户端提供服务'] },
  web3_chain_id: {
    label: ['Ethereum chain ID', '以太坊链 ID'],
    hint: ['Default: derived from the group ID', '默认由群组 ID 生成'],
    isAdvanced: true,
  },
  weight: { label: ['Voting weight', '投票权重'], hint: '1' },
  'group-new.governors': {
    label: ['Governors of other organisations', '其他机构的治理委员'],
    hint: '0x…, 0x…',
    isAdvanced: true,
  },
  'client-add.days': { label: ['Validity in days', '有效天数'], hint: '90' },
  'client-rotate.days': { label: ['Validity in days', '有效天数'], hint: '90' },
};

const CHOICES: Record<string, Text> = {
  pbft: ['PBFT: tolerates Byzantine nodes', 'PBFT：容忍拜占庭节点'],
  raft: ['Raft: tolerates only crashes', 'Raft：仅容忍宕机'],
  rpbft: ['rPBFT: rotates the sealers', 'rPBFT：轮换共识节点'],
  gas: ['Gas', 'Gas'],
  transactions: ['Transactions', '交易数'],
  sent_bytes: ['Traffic', '流量'],
  stored_bytes: ['Storage', '存储'],
};
export const TASKS_FOR_ALL_GROUPS = ['node-add', 'node-promote', 'node-demote', 'node-remove', 'committee-account'];

export function presentationOf(task: string, parameter: string): { label: string; hint: string; isAdvanced: boolean } {
  const {
    label,
    hint = '',
    isAdvanced = false,
  } = LABELS[`${task}.${parameter}`] ?? LABELS[parameter] ?? { label: [parameter, parameter] as Text };
  return { label: t(...label), hint: typeof hint === 'string' ? hint : t(...hint), isAdvanced };
}

export const choiceLabel = (choice: string): string => t(...(CHOICES[choice] ?? [choice, choice]));

export function defaultGroupLabel(task: string): string {
  if (task === 'client-explain') return t('Not specified', '未指定');
  return TASKS_FOR_ALL_GROUPS.includes(task) ? t('All groups', '所有群组') : t('The first group', '第一个群组');
}
