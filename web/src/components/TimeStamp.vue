<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { onScopeDispose, ref } from 'vue';
import { relativeTime, timeWithZone } from '../text/format';

defineProps<{ ms: number; isBrief?: boolean }>();
const now = ref(Date.now()),
  timer = setInterval(() => {
    now.value = Date.now();
  }, 1_000);
onScopeDispose(() => clearInterval(timer));
</script>

<template>
  <span v-if="isBrief" :title="timeWithZone(ms)">{{ relativeTime(ms - now) }}</span>
  <span v-else>
    {{ timeWithZone(ms) }} <span class="faint">({{ relativeTime(ms - now) }})</span>
  </span>
</template>
