<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed } from 'vue';
import { visible } from '../text/format';
import { t } from '../text/language';
import type { Plan } from './types';

const props = defineProps<{ plan: Plan; problemsOnly?: boolean }>();

const lists = computed(() => {
  const { errors, unknown, unhealthy, waiting, drift, mismatches, warnings, notes } = props.plan;
  const all = [
    { title: t('Problems', '问题'), tone: 'error', lines: [...errors, ...unhealthy, ...mismatches] },
    { title: t('Not checked', '未检查'), tone: 'warning', lines: unknown },
    { title: t('Warnings', '警告'), tone: 'warning', lines: warnings },
    { title: t('Waiting for other organisations', '等待其他机构'), tone: 'warning', lines: waiting },
    { title: t('Drift', '配置漂移'), tone: 'warning', lines: drift },
    { title: t('Notes', '说明'), tone: '', lines: props.problemsOnly ? [] : notes },
  ];
  return all.filter(list => list.lines.length > 0);
});
</script>

<template>
  <div v-for="list in lists" :key="list.title" class="note" :class="list.tone">
    <strong>{{ list.title }}</strong>
    <p v-for="(line, i) in list.lines" :key="i" lang="en">{{ visible(line) }}</p>
  </div>
</template>
