<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { onMounted, ref } from 'vue';
import { useRoute, useRouter } from 'vue-router';
import { askForLogin, call, setToken } from '../api/client';
import { checksummed, group, link, session } from '../api/node';
import { account, accounts, chosenAddress } from '../keys/accounts';
import { cut, visible } from '../text/format';
import { switchLanguage, t } from '../text/language';
import { word } from '../text/words';
import { isDark, switchTheme } from '../theme';
import { NButton, NInput } from '../ui';

const router = useRouter(),
  route = useRoute();
const text = ref(''),
  input = ref<InstanceType<typeof NInput>>();
const chosen = (event: Event): string => (event.target as HTMLSelectElement).value;

// Searching for the same text again starts a new search.
function search(): void {
  if (text.value.trim()) void router.push({ path: link('search'), query: { text: text.value.trim() }, force: true });
  text.value = '';
}

const logOut = (): Promise<unknown> =>
  call('logout').finally(() => {
    void setToken(null);
    location.reload();
  });

onMounted(() =>
  addEventListener('keydown', event => {
    if (event.key !== 'k' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    input.value?.focus();
  }),
);
</script>

<template>
  <header class="top">
    <form role="search" @submit.prevent="search">
      <NInput
        ref="input"
        v-model:value="text"
        :placeholder="t('Hash, block, address, name or reference (Ctrl+K)', '哈希、块高、地址、名称或附言（Ctrl+K）')"
        :input-props="{ 'aria-label': t('Search', '搜索') }" />
    </form>
    <select
      v-if="session?.groups?.length"
      :value="group"
      :aria-label="t('Group', '群组')"
      @change="router.push(link(route.meta.page.section ? route.meta.page.path : '', chosen($event)))">
      <option v-for="one in session.groups" :key="one.id" :value="one.id">{{ one.id }}</option>
    </select>
    <select
      v-if="account"
      :value="account.address"
      :aria-label="t('Signing account', '签名账户')"
      @change="chosenAddress = chosen($event)">
      <option v-for="one in accounts" :key="one.address" :value="one.address">
        {{ cut(visible(one.name), 20) }} {{ checksummed(one.address).slice(0, 8) }}
      </option>
    </select>
    <NButton quaternary :lang="t('zh-CN', 'en')" @click="switchLanguage">{{ t('中文', 'English') }}</NButton>
    <NButton quaternary @click="switchTheme">{{ isDark ? t('Light', '浅色') : t('Dark', '深色') }}</NButton>
    <span v-if="session" class="tag">
      {{ session.name && `${cut(visible(session.external_name ?? session.name), 20)} · ` }}{{ word(session.role) }}
    </span>
    <NButton v-if="session?.name" quaternary @click="logOut">{{ t('Log out', '退出登录') }}</NButton>
    <NButton v-else-if="session?.role !== 'admin'" quaternary @click="askForLogin">{{ t('Log in', '登录') }}</NButton>
  </header>
</template>
