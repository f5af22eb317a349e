// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Calls of /api/v1. One that needs a login waits for it and is sent again, so a form keeps what was typed.
import { ref, shallowRef } from 'vue';
import { t } from '../text/language';

export type Arguments = Record<string, unknown>;

export class ApiError extends Error {
  constructor(
    message: string,
    readonly status: number,
    readonly data = '0x',
  ) {
    super(message);
  }
}

export const isOffline = ref(false);
/** Changes when what was read before may not hold: after a login, or when the node is back. */
export const generation = ref(0);
export const wantedLogin = shallowRef<{ ended: Promise<boolean>; end: (goesOn: boolean) => void }>();

/** The console's address, with a final slash. A proxy may serve the console under a path. */
export const home = new URL('.', location.href);
// Consoles under different paths of one origin share the storage, but must not get each other's tokens.
const TOKEN_KEY = home.pathname === '/' ? 'token' : `token ${home.pathname}`;

export const token = (): string | null => localStorage.getItem(TOKEN_KEY);

export function setToken(next: string | null): void {
  if (next) localStorage.setItem(TOKEN_KEY, next);
  else localStorage.removeItem(TOKEN_KEY);
  takeToken();
}

function takeToken(): void {
  wantedLogin.value?.end(true);
  generation.value++;
}
addEventListener('storage', event => {
  if (event.key === TOKEN_KEY) takeToken();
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

async function post(method: string, given: Arguments): Promise<Response> {
  const headers: Record<string, string> = token() ? { Authorization: `Bearer ${token()}` } : {};
  const signal = AbortSignal.timeout(method === 'status' ? 5_000 : 70_000);
  try {
    const response = await fetch(`api/v1/${method}`, { method: 'POST', headers, signal, body: JSON.stringify(given) });
    if (isOffline.value) generation.value++;
    isOffline.value = false;
    return response;
  } catch {
    isOffline.value = true;
    throw new ApiError(t('The node is not responding.', '节点无响应。'), 0);
  }
}

export async function call<Answer>(method: string, given: Arguments = {}): Promise<Answer> {
  let response = await post(method, given);
  while (response.status === 401 && (await askForLogin())) response = await post(method, given);
  if (!response.headers.get('Content-Type')?.includes('json'))
    throw new ApiError(await response.text(), response.status);
  const answer = await response.json();
  if (!response.ok) throw new ApiError(answer.error.text, response.status);
  return answer;
}
