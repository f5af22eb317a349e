// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The browser's part of an OpenID Connect login. The tab keeps a ticket while it visits the provider, and the node
// accepts the provider's response only with that ticket. The session token arrives in a response body, never in a URL.
import { ref } from 'vue';
import { messageOf } from '../text/format';
import { t } from '../text/language';
import { askForLogin, call, home, setToken } from './client';

interface Pending {
  ticket: string;
  route: string;
}

export const oidcError = ref('');

/** Removes the provider's response from the address bar and the history, and restores the page that started the login. */
function takeResponse(): { query: URLSearchParams; pending: Pending | null } | undefined {
  const query = new URLSearchParams(location.search);
  if (!query.has('state')) return undefined;
  const pending: Pending | null = JSON.parse(sessionStorage.getItem('oidc') ?? 'null');
  sessionStorage.removeItem('oidc');
  history.replaceState(null, '', `${home.href}${pending?.route ?? ''}`);
  return { query, pending };
}

// This runs on import, before the router reads the address.
const response = takeResponse();

export async function startOidcLogin(): Promise<void> {
  const started = await call<{ url: string; ticket: string; redirect_url: string }>('login-oidc-start');
  const { href } = new URL(started.redirect_url);
  if (href !== home.href)
    throw new Error(
      t(
        `This login works only at ${href}. Open the console there.`,
        `此登录方式仅适用于 ${href}，请在该地址打开控制台。`,
      ),
    );
  sessionStorage.setItem('oidc', JSON.stringify({ ticket: started.ticket, route: location.hash }));
  location.assign(started.url);
}

/** Does nothing unless the provider has just redirected the browser here. A failure opens the login dialog. */
export async function finishOidcLogin(): Promise<void> {
  if (!response) return;
  const { query, pending } = response;
  try {
    if (!pending)
      throw new Error(
        t('This login was not started in this browser tab. Try again.', '本次登录不是从此标签页发起的，请重试。'),
      );
    const given = {
      ticket: pending.ticket,
      state: query.get('state'),
      code: query.get('code'),
      error: query.get('error'),
    };
    await setToken((await call<{ token: string }>('login-oidc', given)).token);
  } catch (error) {
    oidcError.value = messageOf(error);
    void askForLogin();
  }
}
