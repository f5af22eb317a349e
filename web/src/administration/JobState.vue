<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { colourOf } from '../api/verdict';
import { t } from '../text/language';
import type { JobSummary } from './tasks';

defineProps<{ state: JobSummary['state'] }>();
</script>

<template>
  <span v-if="state === 'running'" class="tag warning">{{ t('Running', '执行中') }}</span>
  <!-- A command exits with 0 only if its verdict is "passed". Its output says what an incomplete check left out. -->
  <span v-else class="tag" :class="colourOf({ verdict: state === 'succeeded' ? 'passed' : 'failed' })">{{
    state === 'succeeded' ? t('Finished', '已完成') : t('Failed', '失败')
  }}</span>
</template>
