<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { count } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';

defineProps<{ total: number; size: number }>();
const first = defineModel<number>({ required: true });
</script>

<template>
  <div v-if="total > size || first > 0" class="row">
    <NButton size="small" :disabled="first === 0" @click="first = Math.max(0, first - size)">{{
      t('Previous', '上一页')
    }}</NButton>
    <NButton size="small" :disabled="first + size >= total" @click="first += size">{{ t('Next', '下一页') }}</NButton>
    <span class="faint">{{ count(first + 1) }}–{{ count(Math.min(total, first + size)) }} / {{ count(total) }}</span>
  </div>
</template>
