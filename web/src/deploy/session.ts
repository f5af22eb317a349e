// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Calls the API of `hanse deploy console`. The session is kept in local storage, which no other port can read.
import { ref } from 'vue';
import { ApiError, exchange } from '../api/client';
import { messageOf } from '../text/format';
import { t } from '../text/language';

export const isSignedIn = ref(false),
  loginError = ref('');
export const filePath = ref(localStorage.getItem('deploy-file') ?? '');

async function post<Answer>(method: string, token: string, given: object): Promise<Answer> {
  const request = { headers: { Authorization: `Bearer ${token}` }, body: JSON.stringify(given) };
  const response = await exchange(`/api/deploy/${method}`, request);
  if (!response) throw new ApiError(t('hanse deploy console is not responding.', 'hanse deploy console 无响应。'), 0);
  if (response.status === 401) isSignedIn.value = false;
  const answer = response.isJson ? JSON.parse(response.text) : { error: { text: `HTTP ${response.status}` } };
  if (response.status >= 300) throw new ApiError(answer.error.text, response.status);
  return answer;
}

export const call = <Answer>(method: string, given: object = {}): Promise<Answer> =>
  post(method, localStorage.getItem('deploy-session') ?? '', given);

/** Exchanges the token in the address, if there is one. A used link still works in the browser that has its session. */
export async function signIn(): Promise<void> {
  const token = /^#token=(\w+)/.exec(location.hash)?.[1];
  if (token) {
    history.replaceState(null, '', '/');
    try {
      const session = await post<{ token: string; file: string }>('login', token, {});
      localStorage.setItem('deploy-session', session.token);
      localStorage.setItem('deploy-file', session.file);
      filePath.value = session.file;
    } catch (error) {
      loginError.value = messageOf(error);
    }
  }
  isSignedIn.value = await call('run').then(
    () => true,
    () => false,
  );
}

/** Returns a value that the page stored as JSON, or `fallback`. */
export function stored<Value>(key: string, fallback: Value, storage = localStorage): Value {
  try {
    return JSON.parse(storage.getItem(key) ?? 'null') ?? fallback;
  } catch {
    return fallback;
  }
}
