<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { ref } from 'vue';
import { t } from '../text/language';

const props = defineProps<{ text: string }>();
const outcome = ref('');
const canCopy = 'clipboard' in navigator; // Browsers offer it only over TLS or on loopback.

async function copy(): Promise<void> {
  outcome.value = await navigator.clipboard.writeText(props.text).then(
    () => t('Copied', '已复制'),
    () => t('The browser denied access to the clipboard', '浏览器拒绝访问剪贴板'),
  );
  setTimeout(() => {
    outcome.value = '';
  }, 2_000);
}
</script>

<template>
  <span v-if="canCopy" class="copy">
    <button type="button" :title="t('Copy', '复制')" @click="copy">
      <svg viewBox="0 0 16 16" width="14" height="14" aria-hidden="true">
        <rect x="5.5" y="5.5" width="9" height="9" rx="1.5" />
        <path d="M3 10.5H1.5v-9h9V3" />
      </svg>
    </button>
    <span aria-live="polite">{{ outcome }}</span>
  </span>
</template>

<style scoped>
.copy {
  color: var(--faint);
  font:
    12px system-ui,
    sans-serif;
}
button {
  margin: -4px 0;
  padding: 5px;
  border: 0;
  border-radius: 6px;
  background: none;
  color: inherit;
  line-height: 0;
  vertical-align: middle;
  cursor: pointer;
}
button:hover {
  background: var(--inset);
  color: var(--link);
}
svg {
  fill: none;
  stroke: currentcolor;
  stroke-width: 1.3;
}
</style>
