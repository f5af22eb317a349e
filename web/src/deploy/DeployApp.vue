<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref, watchEffect } from 'vue';
import { isOffline } from '../api/client';
import { greyPageWhile } from '../api/query';
import ErrorNote from '../components/ErrorNote.vue';
import mark from '../mark.svg';
import { visible } from '../text/format';
import { switchLanguage, t } from '../text/language';
import { isDark, switchTheme, widgetColours, widgetTheme } from '../theme';
import { NButton, NConfigProvider } from '../ui';
import CheckPage from './CheckPage.vue';
import { isDirty, refreshView, restoreDraft, view } from './draft';
import DriftPage from './DriftPage.vue';
import FilePage from './FilePage.vue';
import LogSearchPage from './LogSearchPage.vue';
import PlanPage from './PlanPage.vue';
import { followRun, run } from './run';
import { filePath, isSignedIn, loginError, signIn } from './session';
import StateTag from './StateTag.vue';
import TopologyPage from './TopologyPage.vue';

const pages = computed(() => [
  { hash: '#/topology', title: t('Topology', '拓扑'), component: TopologyPage },
  { hash: '#/file', title: t('Configuration', '配置'), component: FilePage },
  { hash: '#/check', title: t('Check', '环境检查'), component: CheckPage },
  { hash: '#/plan', title: t('Plan and apply', '计划与应用'), component: PlanPage },
  { hash: '#/drift', title: t('Drift', '配置漂移'), component: DriftPage },
  { hash: '#/logs', title: t('Logs', '日志'), component: LogSearchPage },
]);
const hash = ref(''),
  isLoaded = ref(false),
  isMenuOpen = ref(false),
  main = ref<HTMLElement>();
const page = computed(() => pages.value.find(one => one.hash === hash.value) ?? pages.value[0]);

async function load(): Promise<void> {
  isLoaded.value = false;
  await signIn();
  if (isSignedIn.value) await Promise.all([restoreDraft(), followRun()]);
  if (!location.hash && view.value?.problem) history.replaceState(null, '', '#/file');
  hash.value = location.hash;
  isLoaded.value = true;
}

function navigate(): void {
  if (location.hash.startsWith('#token=')) void load();
  hash.value = location.hash;
  isMenuOpen.value = false;
  main.value?.focus({ preventScroll: true });
}

addEventListener('hashchange', navigate);
addEventListener('focus', () => {
  if (isSignedIn.value) void refreshView();
});
watchEffect(() => {
  document.title = `${page.value.title} · Hanse`;
});
greyPageWhile();
void load();
</script>

<template>
  <NConfigProvider :theme="widgetTheme" :theme-overrides="widgetColours" preflight-style-disabled class="shell">
    <nav class="menu" :class="{ open: isMenuOpen }" :aria-label="t('Navigation', '导航')">
      <button class="skip" @click="main?.focus()">{{ t('Skip to content', '跳转到正文') }}</button>
      <div class="brand">
        <img :src="mark" alt="" width="26" height="26" /> <strong>Hanse</strong> <span>{{ t('deploy', '部署') }}</span>
        <button class="menu-switch" :aria-expanded="isMenuOpen" @click="isMenuOpen = !isMenuOpen">
          {{ t('Menu', '菜单') }}
        </button>
      </div>
      <div v-if="isSignedIn" class="menu-section">
        <a v-for="one in pages" :key="one.hash" :href="one.hash" :class="{ here: one === page }">{{ one.title }}</a>
      </div>
      <p class="menu-section version">
        <a href="/licences.txt">{{ t('Licences', '许可证') }}</a>
      </p>
    </nav>
    <div>
      <header class="top">
        <code class="file wraps faint">{{ isSignedIn ? visible(filePath) : '' }}</code>
        <a v-if="run?.running" href="#/plan"><StateTag state="started" /></a>
        <NButton quaternary :lang="t('zh-CN', 'en')" @click="switchLanguage">{{ t('中文', 'English') }}</NButton>
        <NButton quaternary @click="switchTheme">{{ isDark ? t('Light', '浅色') : t('Dark', '深色') }}</NButton>
      </header>
      <main v-if="isLoaded" ref="main" tabindex="-1">
        <ErrorNote
          v-if="isOffline"
          :error="
            t(
              'hanse deploy console is not responding. What you see may be out of date.',
              'hanse deploy console 无响应，显示的内容可能已过期。',
            )
          " />
        <template v-if="isSignedIn">
          <h1>{{ page.title }}</h1>
          <p v-if="isDirty && page.hash !== '#/file'" class="note warning">
            {{
              t(
                'This page uses the saved file, without your unsaved changes.',
                '此页面使用已保存的文件，不含您未保存的修改。',
              )
            }}
          </p>
          <KeepAlive :exclude="['TopologyPage', 'DriftPage']"><component :is="page.component" /></KeepAlive>
        </template>
        <template v-else>
          <h1>{{ t('Not signed in', '未登录') }}</h1>
          <p>
            {{
              t(
                'Open the link that hanse deploy console printed. Each link works once.',
                '请打开 hanse deploy console 输出的链接。每个链接只能使用一次。',
              )
            }}
          </p>
          <ErrorNote :error="loginError" />
        </template>
      </main>
    </div>
  </NConfigProvider>
</template>

<style scoped>
.file {
  flex: 1 1 200px;
}
.top a {
  text-decoration: none;
}
</style>
