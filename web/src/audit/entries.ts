// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Entries of the audit log: fetching them, and describing them for readers who do not know the API.
import { call, type Arguments } from '../api/client';
import { csv } from '../text/files';
import { t } from '../text/language';

export interface Entry {
  sequence: number | null; // Null: the entry is only in the console's database, outside the hash chain.
  at_ms: number;
  kind: string;
  source: string;
  caller: string;
  address: string;
  action: string;
  group: string;
  target: string;
  outcome: string;
  detail: string;
  transaction: string;
  sender: string;
  count: number;
}

export interface Found {
  items: Entry[];
  older: string | null;
  damaged_lines: number;
}

const REQUESTS_MAX = 200;

/** Fetches up to `wanted` entries. One request scans only a part of a large log, so this may take several. */
export async function findEntries(
  filter: Arguments,
  before: string | null,
  wanted: number,
  isCurrent = (): boolean => true,
): Promise<Found> {
  const found: Found = { items: [], older: before, damaged_lines: 0 };
  // The log has an action's name, not the words that the page shows for it.
  const isTyped = (words: string): boolean => words.toLowerCase() === String(filter.text).toLowerCase();
  const action = Object.keys(ACTIONS).find(name => ACTIONS[name].some(isTyped));
  for (let i = 0; i < REQUESTS_MAX && found.items.length < wanted && isCurrent(); i++) {
    const page = await call<Found>('audit-search', {
      ...filter,
      text: action ?? filter.text,
      before: found.older,
      count: wanted - found.items.length,
    });
    found.items.push(...page.items);
    found.damaged_lines += page.damaged_lines;
    found.older = page.older;
    if (!page.older) break;
  }
  return found;
}

const SEND: [string, string] = ['Send a transaction', '发送交易'];
const ACTIONS: Record<string, [string, string]> = {
  'login': ['Log in as a local user', '以本地用户登录'],
  'login-ldap': ['Log in with LDAP', '通过 LDAP 登录'],
  'login-oidc': ['Log in with OIDC', '通过 OIDC 登录'],
  'logout': ['Log out', '退出登录'],
  'change-password': ['Change own password', '修改自己的密码'],
  'end-sessions': ['Log a user out', '强制用户退出'],
  'users': ['List users', '查看用户'],
  'save-user': ['Create or change a user', '创建或修改用户'],
  'remove-user': ['Delete a user', '删除用户'],
  'load sign-in settings': ['Apply the login settings', '应用登录配置'],
  'load policy': ['Apply the access policy', '应用访问策略'],
  'authenticate': ['Present a credential', '出示凭证'],
  'wallet sign-in': ['Log in with a wallet', '通过钱包登录'],
  'close WebSocket': ['Stay connected', '保持连接'],
  'client add': ['Add a client', '添加客户端'],
  'client revoke': ['Revoke a client’s credential', '吊销客户端凭证'],
  'client rotate': ['Replace a client’s key', '更换客户端密钥'],
  'audit-search': ['Read the audit log', '查看审计日志'],
  'audit.dropped': ['Events were not recorded', '有事件未被记录'],
  'audit.loss': ['Entries were lost or altered', '有记录丢失或被篡改'],
  'audit.acknowledge': ['Acknowledge a loss', '确认记录丢失'],
  'audit-acknowledge': ['Request to acknowledge a loss', '请求确认记录丢失'],
  'audit.archived': ['The oldest files were moved away', '最早的文件已被移走'],
  'audit.gap': ['Entries may be missing here', '此处可能缺少记录'],
  'start without policy': ['Start without access control', '在未启用访问控制时启动'],
  'audit.damage': ['The log was found damaged', '发现日志损坏'],
  'audit.torn_line': ['A crash interrupted an entry', '崩溃中断了一条记录'],
  'send': SEND,
  'eth_sendRawTransaction': SEND,
  'eth_sendTransaction': SEND,
  'sendTransaction': SEND,
  'set-label': ['Label an address', '设置地址标签'],
  'save-contract': ['Save a contract’s ABI', '保存合约 ABI'],
  'save-source': ['Save a source file', '保存源文件'],
  'remove-source': ['Delete a source file', '删除源文件'],
  'verify-contract': ['Verify a contract’s source', '验证合约源码'],
  'remove-verification': ['Remove a verified source', '删除已验证的源码'],
  'start-task': ['Start a task', '启动任务'],
  'finish-task': ['Finish a task', '结束任务'],
  'cancel-task': ['Interrupt a task', '中断任务'],
  'change-group': ['Change a group’s state', '变更群组状态'],
  'rebuild-index': ['Rebuild the index', '重建索引'],
  'save-rule': ['Save an alert rule', '保存告警规则'],
  'remove-rule': ['Delete an alert rule', '删除告警规则'],
  'save-receiver': ['Save an alert receiver', '保存告警接收方'],
  'remove-receiver': ['Delete an alert receiver', '删除告警接收方'],
  'test-receiver': ['Send a test alert', '发送测试告警'],
  'amop-publish': ['Publish a message', '发布消息'],
  'save-exporter': ['Register an exporter', '登记导出服务'],
  'remove-exporter': ['Remove an exporter', '移除导出服务'],
  'reconcile': ['Reconcile a file', '文件对账'],
};
const OUTCOMES: Record<string, [string, string]> = {
  'ok': ['Succeeded', '成功'],
  'failed': ['Failed', '失败'],
  'denied': ['Denied', '已拒绝'],
  received: ['Received', '已接收'],
  'would-deny': ['Allowed, but against the policy', '已放行，但违反策略'],
  'rate-limited': ['Too many requests', '请求过多'],
};
const SOURCES: Record<string, [string, string]> = {
  console: ['console', '控制台'],
  web3: ['Web3 port', 'Web3 端口'],
  native: ['FISCO BCOS port', 'FISCO BCOS 端口'],
  cli: ['command line or console task', '命令行或控制台任务'],
  node: ['node', '节点'],
  audit: ['audit log', '审计日志'],
};

const translated = (words: Record<string, [string, string]>, name: string): string =>
  Object.hasOwn(words, name) ? t(...words[name]) : name;
export const actionText = (entry: Entry): string => translated(ACTIONS, entry.action);
export const callerText = (entry: Entry): string =>
  entry.caller === '(hanse console)' ? t('Operator (hanse console)', '运维人员（hanse console）') : entry.caller;
export const outcomeText = (entry: Entry): string =>
  entry.action === 'start-task' && entry.outcome === 'ok'
    ? t('Started', '已启动')
    : translated(OUTCOMES, entry.outcome);
export const sourceText = (entry: Entry): string => translated(SOURCES, entry.source);

export function entriesAsCsv(entries: Entry[]): string {
  const columns = [
    'kind',
    'source',
    'caller',
    'address',
    'action',
    'group',
    'target',
    'outcome',
    'detail',
    'transaction',
    'count',
    'sender',
  ] as const;
  return csv([
    ['sequence', 'time', ...columns],
    ...entries.map(one => [one.sequence, new Date(one.at_ms).toISOString(), ...columns.map(name => one[name])]),
  ]);
}
