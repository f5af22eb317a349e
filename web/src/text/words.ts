// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The node's own words for kinds of things, as people read them.
import { t } from './language';

const WORDS: Record<string, [string, string]> = {
  none: ['none', '无'], viewer: ['viewer', '访客'], developer: ['developer', '开发者'], admin: ['administrator', '管理员'],
  sealer: ['sealer', '共识节点'], candidate: ['candidate', '候选节点'], observer: ['observer', '观察节点'],
  running: ['running', '运行中'], stopped: ['stopped', '已停止'], removed: ['removed', '已移除'],
  start: ['Start', '启动'], stop: ['Stop', '停止'], remove: ['Remove', '移除'], recover: ['Recover', '恢复'],
  warning: ['warning', '警告'], error: ['error', '错误'], above: ['above', '高于'], below: ['below', '低于'],
  own: ['this node', '本节点'], authority: ['authority', '证书机构'], revocation_list: ['revocation list', '吊销列表'],
  directory: ['folder', '目录'], link: ['link', '链接'], contract: ['contract', '合约'], mail: ['mail', '邮件'],
  wecom: ['WeCom', '企业微信'], dingtalk: ['DingTalk', '钉钉'], feishu: ['Feishu', '飞书'], slack: ['Slack', 'Slack'],
  block: ['block', '区块'], transaction: ['transaction', '交易'], address: ['address', '地址'], node: ['node', '节点'], path: ['path', '路径'],
  normal: ['normal', '正常'], frozen: ['frozen', '已冻结'], abolished: ['abolished', '已废止'],
  open: ['open', '投票中'], passed: ['passed', '已通过'], rejected: ['rejected', '已否决'], withdrawn: ['withdrawn', '已撤回'], expired: ['expired', '已过期'],
  halted: ['This node has halted', '本节点已停机'], disk_failing: ['The disk takes no writes', '磁盘无法写入'],
  not_member: ['This node is no member', '本节点不是成员'], behind: ['This node is behind', '本节点区块落后'],
  no_peers: ['No member is connected', '没有已连接的成员'], no_quorum: ['The chain stands still', '链已停止出块'],
  stalled: ['Nothing is decided', '交易迟迟未确认'], votes_lost: ['Votes were lost', '投票记录丢失'],
  duplicate_key: ['One key in two processes', '两个进程使用同一密钥'], clock_off: ['The clock is off', '时钟偏差过大'],
  certificate: ['A certificate needs care', '证书需要处理'], disk_room: ['The disk is nearly full', '磁盘即将写满'],
  site_link: ['A service is missing', '缺少服务'], misconduct: ['A member broke the rules', '有成员违反规则'],
  executor: ['Trouble with an executor', '执行器异常'], failover: ['No standby is ready', '备用节点未就绪'],
  key_service: ['The key service fails', '密钥服务不可用'],
  other_genesis: ['Another genesis', '创世块不一致'], member_away: ['A member is away', '有成员离线'],
  member_behind: ['A member is behind', '有成员区块落后'], rule: ['A rule applies', '触发告警规则'], console: ['The console needs care', '控制台需要处理'],
};

export const word = (name: string): string => (Object.hasOwn(WORDS, name) ? t(...WORDS[name]) : name);
