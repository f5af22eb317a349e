<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { colourOf } from '../api/verdict';
import { t } from '../text/language';
import type { JobSummary } from './tasks';

defineProps<{ verdict: JobSummary['verdict'] }>();
</script>

<template>
  <span v-if="!verdict" class="tag warning">{{ t('Running', '执行中') }}</span>
  <span v-else class="tag" :class="colourOf({ verdict })">{{
    { passed: t('Finished', '已完成'), failed: t('Failed', '失败'), incomplete: t('Incomplete', '未完成') }[verdict]
  }}</span>
</template>
