// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The command and the request that do what an action of the page does, for bash or zsh.
import { home, token, type Arguments } from './client';
import { group, session } from './node';

const SECRETS = ['password', 'new_password', 'url', 'login', 'secret'];
const UNSEEN = /[\p{Cc}\u2028-\u202e\u2066-\u2069]/u;

export function quoted(word: string): string {
  if (/^[\w@%+:,./-][\w@%+=:,./-]*$/.test(word)) return word;
  if (!UNSEEN.test(word)) return `'${word.replaceAll("'", "'\\''")}'`;
  const byte = (value: number): string => `\\x${value.toString(16).padStart(2, '0')}`;
  const escaped = (letter: string): string =>
    UNSEEN.test(letter) || "'\\!".includes(letter) ? [...new TextEncoder().encode(letter)].map(byte).join('') : letter;
  return `$'${[...word].map(escaped).join('')}'`;
}

export const command = (...words: string[]): string => ['hanse', ...words].map(quoted).join(' ');
export const folder = (): string => session.value?.folder ?? 'DIR';

/** The options by which a command reaches the group that is shown. */
export function groupOptions(needsNativePort = false): string[] {
  const { web3, native, web3_group: first } = session.value ?? {};
  if (web3 && first === group.value && !needsNativePort) return ['--rpc', `http://${web3}`];
  return ['--group', group.value, ...(native ? ['--rpc', `http://${native}`] : [])];
}

const givenOnly = (given: Arguments): [string, unknown][] =>
  Object.entries(given).filter(([, value]) => value !== undefined);

export function consoleCommand(method: string, given: Arguments): string {
  const text = (value: unknown): string =>
    typeof value === 'string' ? value.replace(/^@/, '@@') : JSON.stringify(value);
  return command(
    'console',
    folder(),
    method,
    ...givenOnly(given).map(([name, value]) => `${name}=${SECRETS.includes(name) ? '-' : text(value)}`),
  );
}

export function request(method: string, given: Arguments): string {
  const shown = Object.fromEntries(
    givenOnly(given).map(([name, value]) => [name, SECRETS.includes(name) ? '…' : value]),
  );
  return `curl ${quoted(`${home.href}api/v1/${method}`)}${token() ? ' -H "Authorization: Bearer $TOKEN"' : ''} -d ${quoted(JSON.stringify(shown))}`;
}
