<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import { call, setToken, token, wantedLogin } from '../api/client';
import { fetchSession, providers, session } from '../api/node';
import { oidcError, startOidcLogin } from '../api/oidc';
import { useAction } from '../api/query';
import { switchLanguage, t } from '../text/language';
import { NButton } from '../ui';
import ChoiceField from './ChoiceField.vue';
import ErrorNote from './ErrorNote.vue';
import ModalDialog from './ModalDialog.vue';
import TextField from './TextField.vue';

const name = ref(''),
  password = ref(''),
  accountType = ref('ldap');
const usesLdap = computed(() => Boolean(providers.value.ldap) && accountType.value === 'ldap');
const action = useAction(),
  redirect = useAction();

// The providers may have been reconfigured since the page was loaded.
watch(wantedLogin, wanted => {
  if (wanted) fetchSession().catch(() => undefined);
});

function clearErrors(): void {
  action.clear();
  redirect.clear();
  oidcError.value = '';
}

const logIn = (): Promise<void> =>
  action.run(async () => {
    clearErrors();
    await setToken(
      (
        await call<{ token: string }>(usesLdap.value ? 'login-ldap' : 'login', {
          name: name.value,
          password: password.value,
        })
      ).token,
    );
    password.value = '';
  });

const goToProvider = (): Promise<void> =>
  redirect.run(async () => {
    clearErrors();
    await startOidcLogin();
  });

// Requests that waited for the login are abandoned. An expired token is dropped, or it would keep opening the dialog.
function decline(): void {
  clearErrors();
  wantedLogin.value?.end(false);
  if (token()) void setToken(null);
}
</script>

<template>
  <ModalDialog :title="t('Log in', '登录')" :is-open="Boolean(wantedLogin)" @close="decline">
    <p v-if="session?.name">
      {{
        t(
          'Your session has expired. Log in to continue where you left off.',
          '登录已过期。重新登录后将继续刚才的操作。',
        )
      }}
    </p>
    <ErrorNote :error="redirect.error || oidcError" />
    <template v-if="providers.oidc">
      <NButton type="primary" size="large" :disabled="redirect.isBusy" @click="goToProvider">{{
        t(`Log in with ${providers.oidc}`, `使用 ${providers.oidc} 登录`)
      }}</NButton>
      <p class="divider faint">
        {{
          providers.ldap
            ? t('or with a password', '或使用密码登录')
            : t('or as a local user of this node', '或以本节点的本地用户登录')
        }}
      </p>
    </template>
    <form class="stack" @submit.prevent="logIn">
      <ChoiceField
        v-if="providers.ldap"
        v-model="accountType"
        :label="t('Account type', '账户类型')"
        :choices="[
          ['ldap', providers.ldap],
          ['local', t('Local user of this node', '本节点的本地用户')],
        ]" />
      <TextField v-model="name" :label="t('Username', '用户名')" autocomplete="username" />
      <TextField v-model="password" :label="t('Password', '密码')" type="password" autocomplete="current-password" />
      <ErrorNote :error="action.error" />
      <div class="row">
        <NButton :type="providers.oidc ? 'default' : 'primary'" attr-type="submit" :disabled="action.isBusy">{{
          t('Log in', '登录')
        }}</NButton>
        <NButton v-if="session || token()" quaternary @click="decline">{{ t('Cancel', '取消') }}</NButton>
        <NButton class="language" quaternary :lang="t('zh-CN', 'en')" @click="switchLanguage">{{
          t('中文', 'English')
        }}</NButton>
      </div>
    </form>
    <details class="equivalent" :open="!providers.oidc && !providers.ldap">
      <summary>
        {{ t('To create a local user, run this on the node host', '如需创建本地用户，请在节点所在机器上运行') }}
      </summary>
      <pre tabindex="0">hanse console NODE_DIR save-user name=NAME role=admin password=-</pre>
    </details>
  </ModalDialog>
</template>

<style scoped>
.language {
  margin-left: auto;
}
.divider {
  display: flex;
  align-items: center;
  gap: 12px;
}
.divider::before,
.divider::after {
  flex: 1;
  border-top: 1px solid var(--line);
  content: '';
}
</style>
