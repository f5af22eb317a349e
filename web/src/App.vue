<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref, watch, watchEffect } from 'vue';
import { RouterLink, RouterView, useRoute } from 'vue-router';
import { isOffline, restarts, userChanges } from './api/client';
import { group, indexProgress, isCurrent, link, offers, session, status, statusError } from './api/node';
import { greyPageWhile } from './api/query';
import ErrorNote from './components/ErrorNote.vue';
import LoginDialog from './components/LoginDialog.vue';
import RiskDialog from './components/RiskDialog.vue';
import TopBar from './components/TopBar.vue';
import './icons.css';
import mark from './mark.svg';
import { pages } from './router';
import { t } from './text/language';
import { widgetColours, widgetTheme } from './theme';
import { NConfigProvider } from './ui';

const route = useRoute();
const main = ref<HTMLElement>();
const isMenuOpen = ref(false);
const title = computed(() => (route.meta.page ? t(...route.meta.page.title) : ''));
const sections = computed(() => [
  ['chain', t('Explorer', '区块浏览器')],
  ['build', t('Development', '开发')],
  ['operate', t('Operations', '运维')],
]);
const offered = computed(() => pages.filter(page => !page.needs || offers(page.needs)));
const canShow = computed(() => session.value?.node !== undefined && (route.meta.page?.isOfNode || status.value));

// A page of the node does not need a running group.
greyPageWhile(() => (route.meta.page?.isOfNode ? Boolean(status.value?.is_stale) : !isCurrent.value));
watchEffect(() => {
  document.title = [title.value, session.value?.node, 'Hanse'].filter(Boolean).join(' · ');
});
watch(
  () => route.path,
  () => {
    isMenuOpen.value = false;
    main.value?.focus({ preventScroll: true });
  },
);
</script>

<template>
  <NConfigProvider :theme="widgetTheme" :theme-overrides="widgetColours" preflight-style-disabled class="shell">
    <nav class="menu" :class="{ open: isMenuOpen }" :aria-label="t('Navigation', '导航')">
      <button class="skip" @click="main?.focus()">{{ t('Skip to content', '跳转到正文') }}</button>
      <div class="brand">
        <img :src="mark" alt="" width="26" height="26" /> <strong>Hanse</strong> <span>{{ session?.node }}</span>
        <button class="menu-switch" :aria-expanded="isMenuOpen" @click="isMenuOpen = !isMenuOpen">
          {{ t('Menu', '菜单') }}
        </button>
      </div>
      <div v-for="[section, name] in sections" :key="section" class="menu-section">
        <p>{{ name }}</p>
        <RouterLink
          v-for="page in offered.filter(one => one.section === section)"
          :key="page.path"
          :to="link(page.path)"
          :data-icon="page.path || 'overview'"
          :class="{ here: route.meta.page === page }">
          {{ t(...page.title) }}
          <span v-if="page.path === 'alerts' && status?.alerts.length" class="count">{{ status.alerts.length }}</span>
        </RouterLink>
      </div>
      <p class="menu-section version">
        {{ session?.version }} <a href="licences.txt">{{ t('Licences', '许可证') }}</a>
      </p>
    </nav>
    <div class="beside">
      <TopBar />
      <main ref="main" tabindex="-1">
        <p v-if="isOffline" class="note error" role="alert">
          {{
            t(
              'The node is not responding. Data may be out of date. Reconnecting…',
              '节点无响应，数据可能已过期。正在重新连接…',
            )
          }}
        </p>
        <p v-else-if="status?.is_stale && !statusError" class="note warning" role="alert" data-stale>
          {{
            t(
              `This node is not current: it cannot confirm that block ${status.number} is the latest of ${group}. Data may be out of date.`,
              `本节点未确认处于最新状态：无法确认区块 ${status.number} 是 ${group} 的最新区块，数据可能已过期。`,
            )
          }}
        </p>
        <label v-if="indexProgress !== undefined" class="note" data-indexing>
          {{
            t(
              `Indexing block ${indexProgress} of ${status!.number}. Some address and token lists are not available yet.`,
              `正在索引区块 ${indexProgress} / ${status!.number}，部分地址和代币列表暂不可用。`,
            )
          }}
          <progress :value="indexProgress" :max="status!.number" />
        </label>
        <h1>{{ title }}</h1>
        <ErrorNote v-if="!isOffline && !route.meta.page?.isOfNode" :error="statusError" />
        <!-- A new user gets a new page, which locks the wallets and clears the forms of the previous one. So does a
             restarted development chain, which has the same genesis but may have lost its blocks. -->
        <RouterView
          v-if="canShow"
          :key="`${userChanges} ${session?.is_development && restarts} ${group}${route.path}`" />
      </main>
    </div>
    <LoginDialog />
    <RiskDialog />
  </NConfigProvider>
</template>
