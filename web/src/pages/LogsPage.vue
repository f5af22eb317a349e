<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { call } from '../api/client';
import { consoleCommand, request } from '../api/equivalents';
import { session } from '../api/node';
import { useQuery } from '../api/query';
import ChoiceField from '../components/ChoiceField.vue';
import CutOffNote from '../components/CutOffNote.vue';
import ErrorNote from '../components/ErrorNote.vue';
import SameAs from '../components/SameAs.vue';
import TextField from '../components/TextField.vue';
import { download } from '../text/files';
import { visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';

const LINES_MAX = 300;
const process = ref(''),
  level = ref('trace'),
  text = ref(''),
  isLive = ref(true);
const given = computed(() => ({
  process: process.value || undefined,
  level: level.value,
  text: text.value.trim() || undefined,
  count: LINES_MAX,
}));

// A search may read many megabytes, so only the plain end of the log is followed.
const log = useQuery(() => call<{ lines: string[]; processes: string[] }>('logs', given.value), [given], {
  everyMs: () => (isLive.value && !given.value.text ? 3_000 : 0),
});
</script>

<template>
  <section class="panel">
    <div class="row fields">
      <ChoiceField
        v-if="(log.value?.processes.length ?? 0) > 1"
        v-model="process"
        :label="t('Process', '进程')"
        :choices="log.value!.processes.map(one => [one, one || session!.node!])" />
      <ChoiceField
        v-model="level"
        :label="t('Minimum level', '最低级别')"
        :choices="['trace', 'debug', 'info', 'warn', 'error'].map(one => [one, one])" />
      <TextField v-model="text" :label="t('Filter', '关键字')" />
      <NButton :disabled="Boolean(given.text)" @click="isLive = !isLive">{{
        isLive ? t('Pause', '暂停') : t('Resume', '继续')
      }}</NButton>
      <NButton
        @click="
          download(
            'hanse.log',
            log.value?.lines
              .toReversed()
              .map(line => `${visible(line)}\n`)
              .join('') ?? '',
          )
        ">
        {{ t('Download', '下载日志') }}
      </NButton>
    </div>
    <SameAs :command="consoleCommand('logs', given)" :request="request('logs', given)" />
    <ErrorNote :error="log.error" />
    <CutOffNote v-if="log.value?.lines.length === LINES_MAX" :shown="LINES_MAX">
      {{ t('Use the filter to find older lines.', '可使用关键字查找更早的日志。') }}
    </CutOffNote>
    <p v-if="log.value?.lines.length === 0" class="faint">{{ t('No matching log lines.', '没有符合条件的日志。') }}</p>
    <div v-else class="lines mono" lang="en" data-log>
      <p v-for="(line, i) in log.value?.lines" :key="i" :class="line.split(' ')[1]">{{ visible(line) }}</p>
    </div>
  </section>
</template>

<style scoped>
.lines p {
  padding: 1px 0;
  overflow-wrap: anywhere;
}
.warn {
  color: var(--warning);
}
.error {
  color: var(--bad);
}
</style>
