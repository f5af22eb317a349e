// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The sections and keys of deploy.ini that the form offers (docs/reference/deployment-file.md). Only the parser
// validates, and keys that are missing here still appear as settings, so this table cannot hide or reject anything.
export type Label = [english: string, chinese: string];

export interface Field {
  key: string;
  label: Label;
  /** The default, or an example that starts with "e.g.". */
  hint?: string;
  /** The first choice is the default. It is empty if the default varies. */
  choices?: string[];
  /** The value is the name of a section of this kind. */
  refers?: string;
}

export interface SectionKind {
  kind: string;
  title: Label;
  note?: Label;
  isNamed?: boolean;
  /** Its panel appears only if the file has such a section. */
  isOptional?: boolean;
  fields: Field[];
  /** These are folded away unless one of them is set. */
  more?: Field[];
  /** It takes SECTION.KEY lines. */
  hasSettings?: boolean;
}

const release: Field = { key: 'release', label: ['Release tarball', '发布包'] };
const sudo: Field = { key: 'sudo', label: ['Use sudo', '使用 sudo'] };
const installation: Field[] = [
  { key: 'release_sha256', label: ['Expected SHA-256', '发布包 SHA-256'] },
  { key: 'install_directory', label: ['Installation directory', '安装目录'] },
  { key: 'data_directory', label: ['Data directory', '数据目录'] },
];
const host: Field = { key: 'host', label: ['Host', '主机'], refers: 'host' };
const portOffset: Field = { key: 'port_offset', label: ['Port offset', '端口偏移'], hint: '0' };
const web3Hosts: Field = { key: 'web3_hosts', label: ['Web3 TLS host names', 'Web3 TLS 域名'] };
const accessPolicy: Field = { key: 'access_policy', label: ['Access policy file', '访问策略文件'] };
const node: Field = { key: 'node', label: ['Node', '节点'], refers: 'node' };
const service = { isNamed: true, isOptional: true, hasSettings: true, fields: [node, host, portOffset] };

export const SECTION_KINDS: SectionKind[] = [
  {
    kind: 'deployment',
    title: ['Release', '发布版本'],
    fields: [
      { ...release, hint: 'e.g. ../hanse-0.4.0-linux-x86_64.tar.gz' },
      { ...sudo, choices: ['yes', 'no'] },
    ],
    more: [
      ...installation,
      { key: 'release_key', label: ["Packager's public key", '发布者公钥'], hint: 'e.g. hanse-release.pub' },
      { key: 'ssh_config', label: ['ssh configuration file', 'ssh 配置文件'], hint: '~/.ssh/config' },
      { key: 'certificate_days', label: ['Certificate lifetime (days)', '证书有效期（天）'], hint: '820' },
      { key: 'renew_days', label: ['Renew before expiry (days)', '提前续期（天）'], hint: '60' },
      { key: 'ready_seconds', label: ['Readiness timeout (s)', '就绪超时（秒）'], hint: '120' },
      { key: 'upgrade_window', label: ['Upgrade window (UTC)', '升级时间窗（UTC）'], hint: 'e.g. 02:00-04:00' },
    ],
  },
  {
    kind: 'chain',
    title: ['Chain', '链'],
    note: [
      'All founders must use the same values. They are permanent once the chain exists.',
      '所有创始机构必须使用相同的值，建链后不可更改。',
    ],
    fields: [
      { key: 'id', label: ['Chain ID', '链 ID'], hint: 'chain0' },
      { key: 'groups', label: ['Groups', '群组'], hint: 'group0' },
      { key: 'consensus', label: ['Consensus', '共识算法'], choices: ['pbft', 'rpbft', 'raft'] },
      { key: 'founders', label: ['Other founders', '其他创始机构'], hint: 'e.g. bank-b, bank-c' },
    ],
    more: [
      { key: 'invitation', label: ['Invitation file', '邀请文件'] },
      { key: 'web3_chain_id', label: ['Ethereum chain ID', '以太坊链 ID'] },
      { key: 'native_rules', label: ['FISCO BCOS semantics', 'FISCO BCOS 语义'], choices: ['no', 'yes'] },
      { key: 'fisco_permissions', label: ['FISCO BCOS permissions', 'FISCO BCOS 权限'], choices: ['no', 'yes'] },
      { key: 'fund_test_accounts', label: ['Fund test accounts', '为测试账户注资'], choices: ['no', 'yes'] },
    ],
  },
  {
    kind: 'host',
    title: ['Hosts', '主机'],
    isNamed: true,
    fields: [
      { key: 'ssh', label: ['Login', '登录地址'], hint: 'e.g. admin@10.0.0.1' },
      { key: 'address', label: ['Address for peers', '对等节点访问地址'] },
      { key: 'zone', label: ['Failure zone', '故障域'] },
    ],
    more: [release, { ...sudo, choices: ['', 'yes', 'no'] }, ...installation],
  },
  {
    kind: 'node',
    title: ['Nodes', '节点'],
    isNamed: true,
    hasSettings: true,
    note: [
      'To retire a deployed node, set its role to removed and apply before you delete it.',
      '下线已部署的节点时，请先将角色设为 removed 并应用，然后再删除。',
    ],
    fields: [
      host,
      { key: 'role', label: ['Role', '角色'], choices: ['sealer', 'observer', 'removed'] },
      { key: 'weight', label: ['Weight', '权重'], hint: '1' },
    ],
    more: [
      portOffset,
      web3Hosts,
      accessPolicy,
      { key: 'fabric', label: ['Fabric roles', 'Fabric 角色'], hint: 'e.g. peer, orderer' },
    ],
  },
  { ...service, kind: 'rpc', title: ['RPC services', 'RPC 服务'], more: [web3Hosts] },
  { ...service, kind: 'gateway', title: ['Gateways', '网关'] },
  { ...service, kind: 'executor', title: ['Executors', '执行器'] },
  {
    ...service,
    kind: 'signer',
    title: ['Signing services', '签名服务'],
    fields: [host, portOffset],
    more: [
      { key: 'tls_hosts', label: ['TLS host names', 'TLS 域名'] },
      { key: 'password_file', label: ['Password file on the host', '主机上的口令文件'], hint: 'password.txt' },
    ],
  },
  { ...service, kind: 'exporter', title: ['Exporters', '导出服务'] },
  {
    kind: 'channel',
    title: ['Fabric channels', 'Fabric 通道'],
    isNamed: true,
    isOptional: true,
    fields: [
      { key: 'nodes', label: ['Nodes, if not all', '节点（默认全部）'], hint: 'e.g. node0, node1' },
      { key: 'consensus', label: ['Consensus', '共识算法'], choices: ['', 'pbft', 'raft'] },
      { key: 'block_size', label: ['Transactions per block', '每块交易数'], hint: '500' },
    ],
    more: [{ key: 'block', label: ['Existing genesis block', '已有的创世块'] }],
  },
  {
    kind: 'fabric',
    title: ['Fabric MSP IDs', 'Fabric MSP ID'],
    isOptional: true,
    fields: [
      { key: 'peer_msp_id', label: ['Peers', 'Peer 节点'] },
      { key: 'orderer_msp_id', label: ['Orderers', '排序节点'] },
    ],
  },
  {
    kind: 'settings',
    title: ['Settings of all nodes', '所有节点的配置项'],
    hasSettings: true,
    fields: [],
    note: [
      'Any key of config.ini, as SECTION.KEY. A node’s own setting takes precedence.',
      'config.ini 中的任意配置项，写作 SECTION.KEY。节点自己的配置项优先。',
    ],
  },
  {
    kind: 'organisation',
    title: ['Other organisations', '其他机构'],
    isNamed: true,
    isOptional: true,
    note: [
      'How you vote on each membership. The request must be in NAME.request, next to the file.',
      '本机构对其成员资格的投票。申请文件 NAME.request 须与部署文件位于同一目录。',
    ],
    fields: [{ key: 'role', label: ['Role', '角色'], choices: ['', 'observer', 'sealer', 'removed'] }],
  },
];
