<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { call, setToken, type Arguments } from '../api/client';
import { consoleCommand } from '../api/equivalents';
import { may, providers, session } from '../api/node';
import { useQuery } from '../api/query';
import ApiButton from '../components/ApiButton.vue';
import ApiForm from '../components/ApiForm.vue';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import { time, visible } from '../text/format';
import { t } from '../text/language';
import { word } from '../text/words';

const users = useQuery(
  async () => (may('admin') ? call<{ name: string; role: string }[]>('users') : undefined),
  [() => may('admin')],
);
const externalUsers = useQuery(
  async () => (may('admin') ? call<{ name: string; role: string; until_ms: number }[]>('external-users') : undefined),
  [() => may('admin')],
);

// A new password ends the user's sessions, also this one.
async function logInAgain({ new_password: password }: Arguments): Promise<void> {
  const login = await call<{ token: string }>('login', { name: session.value!.name, password }).catch(() => undefined);
  await setToken(login?.token ?? null);
}
</script>

<template>
  <div class="stack">
    <section v-if="session?.name && session.external_name === undefined" class="panel">
      <h2>{{ t('Change password', '修改密码') }}</h2>
      <ApiForm
        method="change-password"
        :button="t('Update password', '确认修改')"
        :command="() => consoleCommand('save-user', { name: session!.name, password: '', accept: 'overwrite' })"
        :fields="[
          { name: 'password', label: t('Current password', '当前密码'), type: 'password' },
          { name: 'new_password', label: t('New password', '新密码'), type: 'password' },
        ]"
        @done="logInAgain" />
    </section>
    <p v-if="!may('admin')" class="note">
      {{ t('Viewing users requires the administrator role.', '查看用户需要管理员角色。') }}
    </p>
    <template v-else>
      <section class="panel">
        <h2>{{ t('Local users', '本地用户') }}</h2>
        <p class="faint">
          {{
            t(
              'Viewers have read-only access. Developers can also send transactions and save labels and source code. Administrators can also manage users, alerts and groups.',
              '访客只读；开发者还可发送交易、保存标签和源码；管理员还可管理用户、告警和群组。',
            )
          }}
        </p>
        <ErrorNote :error="users.error" />
        <DataTable
          :label="t('Users', '用户')"
          :count="users.value?.length"
          :heads="[t('Name', '名称'), t('Role', '角色'), '']">
          <tr v-for="one in users.value" :key="one.name">
            <td class="wraps">{{ visible(one.name) }}</td>
            <td>{{ word(one.role) }}</td>
            <td>
              <ApiButton
                method="remove-user"
                :given="{ name: one.name }"
                :button="word('remove')"
                :subject="one.name"
                @done="users.reload" />
            </td>
          </tr>
        </DataTable>
        <ApiForm
          method="save-user"
          :stored="name => users.value?.find(one => one.name.toLowerCase() === name.toLowerCase())"
          :button="t('Save user', '保存用户')"
          :fields="[
            { name: 'name', label: t('Name', '名称') },
            { name: 'role', label: t('Role', '角色'), choices: ['viewer', 'developer', 'admin'] },
            {
              name: 'password',
              label: t('Password (at least 10 characters)', '密码（至少 10 个字符）'),
              type: 'password',
            },
          ]"
          @done="users.reload" />
      </section>
      <section v-if="providers.oidc || providers.ldap" class="panel">
        <h2>{{ t('Logged in through an identity provider', '通过身份提供方登录的用户') }}</h2>
        <p class="faint">
          {{
            t(
              'Their groups decide their role at each login. After disabling an account at the provider, end its sessions here.',
              '其角色在每次登录时由所属组决定。在身份提供方停用账户后，请在此结束其会话。',
            )
          }}
        </p>
        <ErrorNote :error="externalUsers.error" />
        <DataTable
          :label="t('External users', '外部用户')"
          :count="externalUsers.value?.length"
          :heads="[t('Name', '名称'), t('Role', '角色'), t('Logged in until', '会话到期时间'), '']">
          <tr v-for="one in externalUsers.value" :key="one.name + one.role">
            <td class="wraps">{{ visible(one.name) }}</td>
            <td>{{ word(one.role) }}</td>
            <td>{{ time(one.until_ms) }}</td>
            <td>
              <ApiButton
                method="end-sessions"
                :given="{ name: one.name }"
                :button="t('End sessions', '结束会话')"
                :subject="one.name"
                @done="externalUsers.reload" />
            </td>
          </tr>
        </DataTable>
      </section>
    </template>
  </div>
</template>
