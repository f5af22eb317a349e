<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import type { Pages } from '../api/query';
import { t } from '../text/language';
import { NButton } from '../ui';
import ErrorNote from './ErrorNote.vue';
import LoadingRows from './LoadingRows.vue';

const props = defineProps<{ pages: Pages<unknown>; isRanked?: boolean }>();
const { query, trail } = props.pages;

function turnToOlder(): void {
  const older = query.value?.older;
  if (older && older !== trail.value.at(-1)) trail.value.push(older);
}
</script>

<template>
  <ErrorNote :error="query.error" />
  <LoadingRows v-if="!query.value && !query.error" />
  <p v-if="(query.value?.first_block ?? 1) > 1" class="note warning">
    {{
      t(
        `These figures may be wrong: this node lacked blocks before ${query.value?.first_block} when it summed the transfers.`,
        `这些数据可能不准确：本节点汇总转账时缺少区块 ${query.value?.first_block} 之前的区块。`,
      )
    }}
  </p>
  <div class="row">
    <template v-if="trail.length || query.value?.older">
      <NButton size="small" :disabled="!trail.length" @click="trail.pop()">{{
        isRanked ? t('Previous', '上一页') : t('Newer', '较新')
      }}</NButton>
      <NButton size="small" :disabled="!query.value?.older" @click="turnToOlder">{{
        isRanked ? t('Next', '下一页') : t('Older', '较早')
      }}</NButton>
    </template>
    <slot />
  </div>
</template>
