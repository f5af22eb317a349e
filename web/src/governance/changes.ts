// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a committee can change: as a form, as a transaction, and in words with its effect.
import { hexOf, valueOf, type Value } from '../abi/values';
import { checksummed, setting, status } from '../api/node';
import type { Member } from '../api/types';
import type { Order } from '../keys/send';
import { coins, count } from '../text/format';
import { t } from '../text/language';
import { word } from '../text/words';
import { committeeOrder, isTimed, VOTING_BLOCKS, VOTING_SECONDS, type Change, type Committee } from './committee';

const ZERO = `0x${'0'.repeat(40)}`,
  ACCOUNT_STATES = ['normal', 'frozen', 'abolished'];
export const hasExecutionV2 = (): boolean => setting('feature_execution_v2') === '1';
const deployers = (): string[] => [
  t('Unrestricted', '不限制'),
  t('Allowlisted accounts only', '白名单模式'),
  t('All except denylisted accounts', '黑名单模式'),
];

interface Field {
  label: string;
  type: 'address' | 'uint256' | 'uint32' | 'uint8' | 'string' | 'node';
  choices?: (string | string[])[];
}
export interface Kind {
  name: string;
  title: string;
  note?: string;
  fields: Field[];
  change: (values: Value[]) => Value[];
  /** The call of FISCO BCOS's function for this change, which older committees need. */
  call?: (values: Value[]) => [method: string, ...values: Value[]];
}

type ChangeFields = Partial<Record<'account' | 'contract' | 'name' | 'value' | 'weight' | 'rate' | 'adds', Value>>;
function changeOf(type: bigint, fields: ChangeFields): Value[] {
  const { account = ZERO, contract = ZERO, name = '', value = '', weight = 0n, rate = 0n, adds = false } = fields;
  return [type, account, contract, name, value, weight, rate, adds];
}

/** `name` is that of `hanse proposal new`. */
export function kinds(): Kind[] {
  const account: Field = { label: t('Account', '账户'), type: 'address' },
    node: Field = { label: t('Node ID', '节点 ID'), type: 'node' };
  const keys = status
    .value!.settings.map(one => [one.key, one.key])
    .sort(([a], [b]) => Number(b === 'tx_count_limit') - Number(a === 'tx_count_limit'));
  return [
    {
      name: 'setting',
      title: t('Change a setting', '修改系统配置'),
      call: values => ['createSetSysConfigProposal', ...values],
      change: ([name, value]) => changeOf(41n, { name, value }),
      fields: [
        { label: t('Key', '配置项'), type: 'string', choices: keys },
        { label: t('Value', '值'), type: 'string' },
      ],
    },
    {
      name: 'node',
      title: t('Add a node or change its weight', '添加节点或修改权重'),
      call: values => ['createSetConsensusWeightProposal', ...values, true],
      change: ([name, weight]) => changeOf(51n, { name, weight, adds: true }),
      fields: [node, { label: t('Weight (0 for an observer)', '权重（0 表示观察节点）'), type: 'uint32' }],
    },
    {
      name: 'remove-node',
      title: t('Remove a node', '移除节点'),
      call: values => ['createRmNodeProposal', ...values],
      change: ([name]) => changeOf(52n, { name }),
      fields: [node],
    },
    {
      name: 'governor',
      title: t('Add, update or remove a governor', '变更治理委员'),
      call: values => ['createUpdateGovernorProposal', ...values],
      change: ([address, weight]) => changeOf(11n, { account: address, weight }),
      fields: [account, { label: t('Weight (0 to remove)', '权重（0 表示移除）'), type: 'uint32' }],
    },
    {
      name: 'rates',
      title: t('Change voting thresholds', '修改投票阈值'),
      call: values => ['createSetRateProposal', ...values],
      change: ([weight, rate]) => changeOf(12n, { weight, rate }),
      fields: [
        { label: t('Participation threshold (%)', '参与阈值（%）'), type: 'uint8' },
        { label: t('Approval threshold (%)', '通过阈值（%）'), type: 'uint8' },
      ],
    },
    {
      name: 'deployers',
      title: t('Deployment policy', '部署策略'),
      call: values => ['createSetDeployAuthTypeProposal', ...values],
      change: ([weight]) => changeOf(21n, { weight }),
      fields: [{ label: t('Policy', '策略'), type: 'uint8', choices: deployers().map((name, i) => [String(i), name]) }],
    },
    {
      name: 'deployer',
      title: t('Deployment permission', '账户部署权限'),
      call: ([address, right]) => ['createModifyDeployAuthProposal', address, right === 1n],
      change: ([address, right]) => changeOf(22n, { account: address, adds: right === 1n }),
      fields: [
        account,
        {
          label: t('Permission', '权限'),
          type: 'uint8',
          choices: [
            ['1', t('Grant', '授予')],
            ['0', t('Revoke', '撤销')],
          ],
        },
      ],
    },
    {
      name: 'admin',
      title: t('Change a contract administrator', '重置合约管理员'),
      call: ([contract, address]) => ['createResetAdminProposal', address, contract],
      change: ([contract, address]) => changeOf(31n, { account: address, contract }),
      fields: [{ label: t('Contract', '合约'), type: 'address' }, account],
    },
    {
      name: 'account',
      title: t('Freeze, unfreeze or abolish an account', '冻结、解冻或废止账户'),
      fields: [account, { label: t('Status', '状态'), type: 'string', choices: ACCOUNT_STATES }],
      change: ([address, name]) =>
        changeOf(61n, { account: address, name, weight: BigInt(ACCOUNT_STATES.indexOf(String(name))) }),
    },
    {
      name: 'mint',
      title: t('Mint coins', '增发原生币'),
      fields: [account, { label: t('Amount (wei)', '金额（wei）'), type: 'uint256' }],
      note: hasExecutionV2()
        ? t(
            'Mints new coins to the account. Requires approval by two thirds of the total weight.',
            '为该账户增发原生币，须三分之二的权重同意。',
          )
        : t(
            'Upgrade every node, then set feature_execution_v2 to 1 to enable minting.',
            '请在所有节点升级后，先将 feature_execution_v2 设为 1。',
          ),
      change: ([address, amount]) => changeOf(102n, { account: address, value: String(amount) }),
    },
  ];
}

/** Numbers may be typed as in every form, where the setting is a decimal one or the gas price, which is stored in hex. */
export function settingValue(key: string, typed: string): string {
  if (key === 'tx_gas_price') return `0x${(valueOf({ name: key, type: 'uint256' }, typed) as bigint).toString(16)}`;
  const isDecimal = /^\d+$/.test(status.value!.settings.find(one => one.key === key)?.value ?? '');
  return isDecimal ? String(valueOf({ name: key, type: 'uint256' }, typed)) : typed.trim();
}

const SECONDS_IN = { s: 1n, m: 60n, h: 3_600n, d: 86_400n };

/** Returns the voting period in seconds if the group counts time, and in blocks otherwise. */
function votingPeriod(text: string): bigint {
  if (!text) return isTimed() ? VOTING_SECONDS : VOTING_BLOCKS;
  const [, number, unit] = (isTimed() ? /^([1-9]\d{0,8})([smhd])$/ : /^([1-9]\d{0,8})$/).exec(text) ?? [];
  if (number) return BigInt(number) * (unit ? SECONDS_IN[unit as keyof typeof SECONDS_IN] : 1n);
  throw new Error(
    isTimed()
      ? t('Enter a voting period such as 30m, 12h or 7d.', '请填写投票期限，如 30m、12h 或 7d。')
      : t('Enter the voting period as a number of blocks.', '请以区块数填写投票期限。'),
  );
}

export function proposalOrder(kind: Kind, typed: string[], period = ''): Order {
  const values = kind.fields.map(({ label, type }, i) => {
    const text = (typed[i] ?? '').trim();
    if (!text) throw new Error(t(`${label} is required`, `请填写${label}`));
    if (kind.name === 'setting' && i === 1) return settingValue(typed[0], text);
    return type === 'node'
      ? hexOf(status.value!.members.find(one => one.name === text)?.id ?? text, 64).slice(2)
      : valueOf({ name: label, type }, text);
  });
  const words = [kind.name, ...values.map(String)];
  const options = period ? [isTimed() ? '--expiry' : '--expiry-blocks', period] : [];
  if (isTimed())
    return committeeOrder('createTimedProposal', [[kind.change(values)], votingPeriod(period)], 'new', words, options);
  const [method, ...given] = kind.call?.(values) ?? ['createProposal', [kind.change(values)]];
  return committeeOrder(method, [...given, votingPeriod(period)], 'new', words, options);
}

/** `members`: those of the group afterwards, where it changes them. */
export interface Effect {
  what: string;
  now?: string;
  then: string;
  warning?: string;
  members?: Member[];
}

// A node that is no member yet is taken to be away: it has to fetch the blocks first.
function effectOnNode(id: string, weight?: number): Effect {
  const { members, consensus } = status.value!,
    member = members.find(one => one.id === id);
  const roleOf = (votes?: number): string =>
    votes === undefined
      ? t('not a member', '非成员')
      : votes
        ? `${word('sealer')}, ${t('weight', '权重')} ${votes}`
        : word('observer');
  const changed: Member[] = weight
    ? [{ id, name: '', is_self: false, is_leader: false, number: member?.number ?? null, role: 'sealer', weight }]
    : [];
  return {
    what: `${t('Node', '节点')} ${member?.name ?? id}`,
    now: roleOf(member?.weight),
    then: roleOf(weight),
    members: consensus === 'rpbft' ? undefined : [...members.filter(one => one !== member), ...changed],
  };
}

function effectOnSetting(key: string, value: string): Effect {
  const effect = { what: key, now: setting(key) || '–', then: value };
  if (key !== 'tx_gas_price' || !/^0x[\da-f]+$/i.test(value) || !BigInt(value)) return effect;
  const warning = hasExecutionV2()
    ? t(
        'Accounts without coins can no longer send transactions. Governors still vote for free.',
        '没有余额的账户将无法发送交易；委员投票仍然免费。',
      )
    : t(
        'Accounts without coins can no longer send transactions, and governors without coins can no longer vote.',
        '没有余额的账户将无法发送交易，没有余额的委员将无法投票。',
      );
  return { ...effect, then: `${value} (${count(BigInt(value))} wei)`, warning };
}

/** A proposal for a new group spells its ID and genesis digest as three reserved accounts (admin/governance/group_proposal.cpp). */
export function newGroupIn(changes: Change[]): Effect | undefined {
  const MARK = '0x68616e7365',
    spelled = changes.map(([kind, account, , name]) => (kind === 61n && name === 'abolished' ? account : '-')).join();
  const [, form, id, start, rest] =
    new RegExp(`^${MARK}0([12])(\\w+),${MARK}03(\\w+),${MARK}04(\\w+)$`).exec(spelled) ?? [];
  if (!form) return undefined;
  const name =
    form === '1'
      ? String.fromCharCode(
          ...id
            .match(/../g)!
            .map(byte => parseInt(byte, 16))
            .filter(Boolean),
        )
      : t('(long ID)', '（ID 较长）');
  return {
    what: t(`Create the group ${name} with the genesis fingerprint`, `创建群组 ${name}，创世配置指纹`),
    then: (start + rest).match(/..../g)!.slice(0, 10).join(' '),
  };
}

export function effectOf(
  [kind, subject, target, name, value, weight, rate, adds]: Change,
  committee: Committee,
): Effect {
  const [account, contract] = [subject, target].map(checksummed);
  switch (Number(kind)) {
    case 11:
      return {
        what: `${t('Weight of governor', '委员权重')} ${account}`,
        now: String(committee.weights.get(subject) ?? 0),
        then: String(weight),
      };
    case 12:
      return {
        what: t('Participation and approval thresholds', '参与阈值、通过阈值'),
        now: `${committee.voted} %, ${committee.agreed} %`,
        then: `${weight} %, ${rate} %`,
      };
    case 13:
      return { what: t('Vote-counting contract', '计票合约'), then: account };
    case 21:
      return { what: t('Deployment policy', '部署策略'), then: deployers()[Number(weight)] };
    case 22:
      return {
        what: `${t('Deployment permission for', '部署权限')} ${account}`,
        then: adds ? t('granted', '授予') : t('revoked', '撤销'),
      };
    case 31:
      return { what: `${t('Administrator of', '合约管理员')} ${contract}`, then: account };
    case 41:
      return effectOnSetting(name, value);
    case 51:
      return effectOnNode(name, Number(weight));
    case 52:
      return effectOnNode(name);
    case 61:
      return { what: `${t('Account', '账户')} ${account}`, then: word(name) };
    case 101:
      return { what: `${t('Threshold for', '通过阈值')} ${name}`, then: `${rate} %` };
    case 102:
      return { what: `${t('Mint coins to', '增发至')} ${account}`, then: `${coins(value)} (${value} wei)` };
    default:
      return {
        what: t(`Change of type ${kind}`, `类型为 ${kind} 的变更`),
        then: [account, name, value, weight].join(' '),
      };
  }
}
