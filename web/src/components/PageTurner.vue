<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import type { Pages } from '../api/query';
import { t } from '../text/language';
import { NButton } from '../ui';
import ErrorNote from './ErrorNote.vue';

const props = defineProps<{ pages: Pages<unknown> }>();
const { query, trail } = props.pages;

function turnToOlder(): void {
  const older = query.value?.older;
  if (older && older !== trail.value.at(-1)) trail.value.push(older);
}
</script>

<template>
  <ErrorNote :error="query.error" />
  <div class="row">
    <template v-if="trail.length || query.value?.older">
      <NButton size="small" :disabled="!trail.length" @click="trail.pop()">{{ t('Newer', '较新') }}</NButton>
      <NButton size="small" :disabled="!query.value?.older" @click="turnToOlder">{{ t('Older', '较早') }}</NButton>
    </template>
    <slot />
  </div>
</template>
