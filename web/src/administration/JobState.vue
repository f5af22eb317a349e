<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { t } from '../text/language';
import type { JobSummary } from './tasks';

defineProps<{ state: JobSummary['state'] }>();
</script>

<template>
  <span v-if="state === 'running'" class="tag warning">{{ t('Running', '执行中') }}</span>
  <span v-else-if="state === 'succeeded'" class="tag good">{{ t('Finished', '已完成') }}</span>
  <span v-else class="tag error">{{ t('Failed', '失败') }}</span>
</template>
