// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What is known of the node at each moment. A tab that is seen asks once a second; a hidden one does not ask.
import { computed, ref, shallowRef, watch } from 'vue';
import { withChecksum } from '../abi/checksum';
import { cut, messageOf, short, visible } from '../text/format';
import {
  ApiError,
  askForLogin,
  call,
  generation,
  isOffline,
  noteUser,
  restarts,
  token,
  type Arguments,
} from './client';
import type { Providers, Role, Session, Status } from './types';

export const group = ref('');
export const session = shallowRef<Session>();
export const providers = shallowRef<Providers>({});
export const status = shallowRef<Status>();
export const statusError = ref('');

export const isHidden = ref(document.hidden);
/** The tab has been hidden since the status was read. */
const isStatusOld = ref(false);
/** The status is recent. */
export const isAnswering = computed(() => !isOffline.value && !isStatusOld.value && !statusError.value);
/** The node has also confirmed that it has the group's latest block. */
export const isCurrent = computed(() => isAnswering.value && status.value !== undefined && !status.value.is_stale);

export const labels = shallowRef(new Map<string, string>());
/** Changes with every new block, and not with each answer. */
export const head = computed(() => status.value?.hash);

/** The last indexed block while the index is far behind the chain. A development chain is indexed only on demand. */
export const indexProgress = computed(() => {
  const LAG_MAX = 200,
    { number = 0, tokens_indexed: indexed = null } = status.value ?? {};
  return indexed !== null && number - indexed > LAG_MAX && !session.value?.is_development ? indexed : undefined;
});

addEventListener('visibilitychange', () => {
  isHidden.value = document.hidden;
});

const ROLES: Role[] = ['none', 'viewer', 'developer', 'admin'];
export const may = (role: Role): boolean => ROLES.indexOf(session.value?.role ?? 'none') >= ROLES.indexOf(role);
/** Of the methods that only some nodes have. */
export const offers = (method: string): boolean => session.value?.more_methods?.includes(method) ?? false;
export const setting = (key: string): string | undefined => status.value?.settings.find(one => one.key === key)?.value;
export const link = (path: string, of = group.value): string => `/${encodeURIComponent(of || '-')}/${path}`;
/** Writes each address in a text with the group's checksum, so that a typo in a copy is detected. */
export const checksummed = (text: string): string =>
  text.replace(/\b0x([\da-f]{40})\b/gi, (_, digits) => `0x${withChecksum(digits, Boolean(status.value?.is_sm))}`);
const labelCounts = computed(() => {
  const counts = new Map<string, number>();
  for (const label of labels.value.values()) counts.set(label, (counts.get(label) ?? 0) + 1);
  return counts;
});

/** Returns the label, with the start of the address if other addresses have that label too. */
export function nameOf(address: string): string {
  const label = labels.value.get(address.toLowerCase());
  if (label === undefined) return short(checksummed(address));
  return labelCounts.value.get(label) === 1
    ? visible(label)
    : `${cut(visible(label), 20)} ${checksummed(address).slice(0, 10)}`;
}

export const callGroup = <Answer>(method: string, given: Arguments = {}): Promise<Answer> =>
  call(method, { group: group.value, ...given });

export async function web3<Answer>(method: string, ...params: unknown[]): Promise<Answer> {
  const { result, error } = await callGroup<{
    result: Answer;
    error?: { code: number; message: string; data?: string };
  }>(`web3/${method}`, { params });
  if (error) throw new ApiError(error.message, 200, error.data, error.code);
  return result;
}

export const builtIn = (number: number): string => `0x${number.toString(16).padStart(40, '0')}`;
export const BUILT_IN_NAMES = new Map(
  Object.entries({
    SystemConfig: 0x1000,
    TableManager: 0x1002,
    Consensus: 0x1003,
    ContractAuth: 0x1005,
    BFS: 0x100e,
    WorkingSealerManager: 0x100b,
    DagTransfer: 0x100c,
    CommitteeManager: 0x10001,
    AccountManager: 0x10003,
  }).map(([name, number]) => [builtIn(number), name]),
);
let labelsReadAt = 0;

export async function readLabels(): Promise<void> {
  const all = await callGroup<{ address: string; label: string }[]>('labels');
  labels.value = new Map([...BUILT_IN_NAMES, ...all.map((one): [string, string] => [one.address, one.label])]);
  labelsReadAt = Date.now();
}

/** The login dialog needs the providers before there is a session to show. */
export async function fetchSession(): Promise<Session> {
  const known = await call<Session>('session');
  providers.value = known.sign_in ?? {};
  return known;
}

export async function readSession(): Promise<void> {
  let known = await fetchSession();
  while (known.role === 'none') {
    if (!token()) session.value = undefined; // An expired login keeps its page, because its user may continue.
    await askForLogin();
    known = await fetchSession();
  }
  // Another chain answers at this address: nothing that the page holds is true of it.
  if (
    known.groups?.some(one =>
      session.value?.groups?.some(before => before.id === one.id && before.genesis !== one.genesis),
    )
  )
    location.reload();
  noteUser(known.name);
  session.value = known;
  if (!group.value || group.value === '-') group.value = known.groups?.[0]?.id ?? '';
}

let readFor = '',
  startedMs = 0,
  roleReadAt = Date.now();

/** An administrator may change the role of a user who has a tab open. */
async function noticeNewRole(): Promise<void> {
  if (Date.now() - roleReadAt < 10_000) return;
  roleReadAt = Date.now();
  if ((await fetchSession()).role !== session.value?.role) generation.value++;
}

export async function refresh(): Promise<void> {
  try {
    const wanted = `${generation.value} ${group.value}`,
      isNew = wanted !== readFor;
    if (isNew) await readSession();
    const now = await callGroup<Status>('status');
    const hasRestarted = startedMs !== 0 && startedMs !== now.started_ms;
    startedMs = now.started_ms;
    if (hasRestarted) restarts.value++;
    if (now.group !== group.value) return;
    if (hasRestarted || (status.value && !now.is_stale && (status.value.is_stale || statusError.value)))
      generation.value++;
    status.value = now;
    statusError.value = '';
    isStatusOld.value = isHidden.value;
    if (isNew || Date.now() - labelsReadAt > 60_000) await readLabels().catch(() => undefined);
    readFor = wanted;
    await noticeNewRole();
  } catch (error) {
    readFor = '';
    statusError.value = messageOf(error);
  }
}

export async function follow(): Promise<never> {
  watch(
    group,
    () => {
      status.value = undefined;
    },
    { flush: 'sync' },
  );
  watch([group, generation, isHidden], () => {
    if (isHidden.value) isStatusOld.value = true;
    if (session.value) void refresh();
  });
  for (;;) {
    if (!isHidden.value || !session.value) await refresh();
    await new Promise(done => setTimeout(done, 1_000));
  }
}
