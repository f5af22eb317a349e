// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Calls of /api/v1. One that needs a login waits for it and is sent again if the same user logs in, so a form keeps
// what was typed. One that the node rejects as risky is sent again if the user accepts the risks.
import { ref, shallowRef } from 'vue';
import { t } from '../text/language';

export type Arguments = Record<string, unknown>;

const NOT_CURRENT = 10109,
  WEB3_NOT_CURRENT = -32002;

export class ApiError extends Error {
  constructor(
    message: string,
    readonly status: number,
    readonly data = '0x',
    readonly code = 0,
  ) {
    super(message);
  }

  /** The node did not answer, or lacks the latest block. The same request may succeed later. */
  get isInterruption(): boolean {
    return this.status === 0 || this.code === NOT_CURRENT || this.code === WEB3_NOT_CURRENT;
  }
}

interface Reply {
  status: number;
  isJson: boolean;
  text: string;
}
const PROXY_FAILURES = [502, 503, 504];

export const isOffline = ref(false);
/** Changes when what was read before may be out of date: after a login, or when the node is back or current again. */
export const generation = ref(0);
/** Counts the restarts of the node that this tab has seen. */
export const restarts = ref(0);
export const wantedLogin = shallowRef<{ ended: Promise<boolean>; end: (goesOn: boolean) => void }>();
export const wantedConsent = shallowRef<{ reason: string; risks: string[]; end: (accepts: boolean) => void }>();

/** The console's address, with a final slash. A proxy may serve the console under a path. */
export const home = new URL('.', location.href);
// Consoles under different paths of one origin share the storage, but must not get each other's tokens.
const TOKEN_KEY = home.pathname === '/' ? 'token' : `token ${home.pathname}`;

// The tab switches to a new token only once it knows whose it is, so that it never acts for one user as another.
let tabToken = localStorage.getItem(TOKEN_KEY);
export const token = (): string | null => tabToken;

let user: string | undefined;
/** Counts the changes of user. Whatever holds a user's keys or input must forget them when this changes. */
export const userChanges = ref(0);

/** Takes the name under which the tab is logged in, which is empty without a login. */
export function noteUser(name: string): void {
  if (user !== undefined && user !== name) {
    wantedLogin.value?.end(false);
    wantedConsent.value?.end(false);
    userChanges.value++;
  }
  user = name;
}

export async function setToken(next: string | null): Promise<void> {
  if (next) localStorage.setItem(TOKEN_KEY, next);
  else localStorage.removeItem(TOKEN_KEY);
  await takeToken();
}

async function takeToken(): Promise<void> {
  const next = localStorage.getItem(TOKEN_KEY);
  const owner = next
    ? await post('session', {}, next)
        .then(response => JSON.parse(response.text))
        .catch(() => undefined)
    : undefined;
  if (next !== localStorage.getItem(TOKEN_KEY)) return;
  tabToken = next;
  noteUser(owner?.name ?? '');
  wantedLogin.value?.end(true);
  generation.value++;
}
addEventListener('storage', event => {
  if (event.key === TOKEN_KEY || event.key === null) void takeToken();
});

/** False: the user declined. */
export function askForLogin(): Promise<boolean> {
  if (!wantedLogin.value) {
    let resolve: (goesOn: boolean) => void;
    const ended = new Promise<boolean>(given => {
      resolve = given;
    });
    wantedLogin.value = {
      ended,
      end: goesOn => {
        wantedLogin.value = undefined;
        resolve(goesOn);
      },
    };
  }
  return wantedLogin.value.ended;
}

/** Shows why the node considers a request risky. Throws unless the user accepts the risks. */
export async function askForConsent(reason: string, risks: string[]): Promise<void> {
  wantedConsent.value?.end(false);
  const accepts = await new Promise<boolean>(end => {
    wantedConsent.value = { reason, risks, end };
  });
  if (wantedConsent.value?.risks === risks) wantedConsent.value = undefined;
  if (!accepts) throw new Error(t('Cancelled. Nothing was changed.', '已取消，未做任何更改。'));
}

/** Reads the whole response. Returns undefined, and marks the server as offline, if it does not arrive. */
export async function exchange(url: string, request: RequestInit): Promise<Reply | undefined> {
  try {
    const response = await fetch(url, { method: 'POST', ...request });
    const isJson = Boolean(response.headers.get('Content-Type')?.includes('json'));
    const reply = { status: response.status, isJson, text: await response.text() };
    if (isJson || !PROXY_FAILURES.includes(reply.status)) {
      if (isOffline.value) generation.value++;
      isOffline.value = false;
      return reply;
    }
  } catch {
    // The connection failed or timed out.
  }
  isOffline.value = true;
  return undefined;
}

async function post(method: string, given: Arguments, bearer = token()): Promise<Reply> {
  const reply = await exchange(`api/v1/${method}`, {
    headers: bearer ? { Authorization: `Bearer ${bearer}` } : {},
    signal: AbortSignal.timeout(method === 'status' ? 5_000 : 70_000),
    body: JSON.stringify(given),
    keepalive: method === 'amop-listen', // A tab that is closing still ends its subscription.
  });
  if (!reply) throw new ApiError(t('The node is not responding.', '节点无响应。'), 0);
  return reply;
}

export async function call<Answer>(method: string, given: Arguments = {}): Promise<Answer> {
  let response = await post(method, given);
  while (response.status === 401 && (await askForLogin())) response = await post(method, given);
  if (!response.isJson) throw new ApiError(response.text, response.status);
  const answer = JSON.parse(response.text);
  if (response.status < 300) return answer;
  const { text, risks, code } = answer.error;
  // A transaction accepts risks under its signature (keys/risks.ts).
  if (!risks || method === 'send') throw new ApiError(text, response.status, undefined, code);
  await askForConsent(text, risks);
  return call(method, { ...given, accept: [given.accept ?? [], risks].flat().join() });
}

/** Calls a method that changes something. Without a reply, nobody knows whether the change was made. */
export async function change<Answer>(method: string, given: Arguments): Promise<Answer> {
  try {
    return await call(method, given);
  } catch (error) {
    if (!(error instanceof ApiError) || error.status !== 0) throw error;
    const advice = t(
      'It may have carried out the request, so check before you repeat it.',
      '请求可能已执行，重试前请先核实。',
    );
    throw new Error(`${error.message} ${advice}`, { cause: error });
  }
}
