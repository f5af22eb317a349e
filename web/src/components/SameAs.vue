<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { t } from '../text/language';
import CopyButton from './CopyButton.vue';

defineProps<{ command: string; request?: string; isOpen?: boolean }>();
</script>

<template>
  <details class="equivalent" :open="isOpen">
    <summary>
      {{ t('Equivalent command', '等效命令') }}{{ request ? t(' and API request', '与 API 请求') : '' }}
    </summary>
    <div>
      <pre tabindex="0" data-shows="command">{{ command }}</pre>
      <CopyButton :text="command" />
    </div>
    <div v-if="request">
      <pre tabindex="0" data-shows="request">{{ request }}</pre>
      <CopyButton :text="request" />
    </div>
  </details>
</template>
