// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Translates the library's names for states, actions and kinds, and chooses their colours.
import { t } from '../text/language';
import { word } from '../text/words';

const WORDS: Record<string, [english: string, chinese: string, tone?: string]> = {
  'ready': ['ready', '就绪', 'good'],
  'not ready': ['not ready', '未就绪', 'warning'],
  'stopped': ['stopped', '已停止', 'error'],
  'absent': ['not deployed', '未部署'],
  'unknown': ['unknown', '未知', 'warning'],
  'up': ['connected', '已连接', 'good'],
  'down': ['down', '已断开', 'error'],
  'planned': ['planned', '待部署'],
  'queued': ['queued', '等待中'],
  'started': ['running', '进行中', 'warning'],
  'done': ['done', '已完成', 'good'],
  'failed': ['failed', '失败', 'error'],
  'upload': ['upload', '上传'],
  'create_authority': ['create CA', '创建 CA'],
  'create_keys': ['create keys', '生成密钥'],
  'write_file': ['write file', '写入文件'],
  'back_up': ['back up', '备份'],
  'create_identity': ['create identity', '创建身份'],
  'create_channel': ['create channel', '创建通道'],
  'join': ['join', '加入通道'],
  'start': ['start', '启动', 'good'],
  'reload': ['reload', '热加载', 'good'],
  'vote': ['vote', '投票', 'warning'],
  'restart': ['restart', '重启', 'warning'],
  'stop': ['stop', '停止', 'error'],
  'apply': ['Apply', '应用'],
  'upgrade': ['Upgrade', '升级'],
  'rollback': ['Roll back', '回滚'],
  'error': ['error', '错误', 'error'],
  'warning': ['warning', '警告', 'warning'],
  'ok': ['passed', '通过', 'good'],
  'rpc': ['RPC service', 'RPC 服务'],
  'gateway': ['gateway', '网关'],
  'executor': ['executor', '执行器'],
  'signer': ['signer', '签名服务'],
  'exporter': ['exporter', '导出服务'],
};

export function term(name: string): string {
  return Object.hasOwn(WORDS, name) ? t(WORDS[name][0], WORDS[name][1]) : word(name);
}

/** Returns the class that colours a tag. */
export const toneOf = (name: string): string => (Object.hasOwn(WORDS, name) && WORDS[name][2]) || '';

export const hostLabel = (host: string): string => host || t('This machine', '本机');
