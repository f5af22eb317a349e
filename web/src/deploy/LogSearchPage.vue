<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, reactive } from 'vue';
import { useAction } from '../api/query';
import ChoiceField from '../components/ChoiceField.vue';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import TextField from '../components/TextField.vue';
import { download } from '../text/files';
import { visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import { baseSections, kindOf, nameOf } from './draft';
import { SECTION_KINDS } from './schema';
import { call } from './session';
import type { LogLines } from './types';

const query = reactive({ text: '', process: '', level: '', since: '', until: '', lines: '200' });
const searching = useAction<LogLines>([() => JSON.stringify(query)]);
const found = computed(() => searching.value);

const processKinds = SECTION_KINDS.filter(kind => kind.fields.some(field => field.refers === 'host')).map(
  kind => kind.kind,
);
const processes = computed(() =>
  [...baseSections.value.keys()].filter(header => processKinds.includes(kindOf(header))).map(nameOf),
);
const withAll = (names: string[]): string[][] => [['', t('All', '全部')], ...names.map(name => [name, name])];

function search(): Promise<LogLines> {
  const { text, process, level, since, until, lines } = query;
  return call<LogLines>('logs', {
    text,
    level,
    since: since.trim(),
    until: until.trim(),
    processes: process ? [process] : [],
    lines: Number(lines),
  });
}

function save(logs: LogLines): void {
  download(
    'hanse.log',
    logs.lines
      .map(({ time, host, process, level, text }) => `${visible(`${time} ${host}/${process} ${level} ${text}`)}\n`)
      .join(''),
  );
}
</script>

<template>
  <div class="stack">
    <section class="panel">
      <form class="row fields" @submit.prevent="searching.run(search)">
        <TextField v-model="query.text" class="text" :label="t('Text', '关键字')" />
        <ChoiceField v-model="query.process" :label="t('Process', '进程')" :choices="withAll(processes)" />
        <ChoiceField
          v-model="query.level"
          :label="t('Minimum level', '最低级别')"
          :choices="withAll(['debug', 'info', 'warn', 'error'])" />
        <TextField v-model="query.since" :label="t('Since', '起始时间')" hint="15m, 2h, 7d" />
        <TextField v-model="query.until" :label="t('Until', '截止时间')" hint="2030-01-31" />
        <ChoiceField v-model="query.lines" :label="t('Lines', '行数')" :choices="['200', '1000', '5000']" />
        <NButton type="primary" attr-type="submit" :loading="searching.isBusy">{{ t('Search', '搜索') }}</NButton>
      </form>
      <ErrorNote :error="searching.error" />
    </section>
    <section v-if="found" class="panel" data-log>
      <ErrorNote v-for="(problem, i) in found.problems" :key="i" :error="`${problem.host}: ${problem.text}`" />
      <div v-if="found.lines.length" class="row spread">
        <span class="faint">
          {{ t('Newest first.', '最新的在前。') }}
          {{ found.cut ? t('Earlier lines match too.', '还有更早的匹配行。') : '' }}
        </span>
        <NButton @click="save(found)">{{ t('Download', '下载日志') }}</NButton>
      </div>
      <DataTable
        :label="t('Logs', '日志')"
        :count="found.lines.length"
        :heads="[t('Time (UTC)', '时间（UTC）'), t('Process', '进程'), t('Level', '级别'), t('Message', '内容')]"
        :empty="t('No matching log lines.', '没有符合条件的日志。')">
        <tr v-for="(line, i) in found.lines.toReversed()" :key="i" class="mono" :data-level="line.level" lang="en">
          <td class="faint">{{ visible(line.time.replace('T', ' ').replace('Z', '')) }}</td>
          <td>{{ visible(`${line.host}/${line.process}`) }}</td>
          <td>{{ visible(line.level) }}</td>
          <td class="wraps message">{{ visible(line.text) }}</td>
        </tr>
      </DataTable>
    </section>
  </div>
</template>

<style scoped>
.field {
  flex: 1 1 110px;
}
.field.text {
  flex: 3 1 220px;
}
td {
  padding-block: 3px;
}
td.message {
  width: 100%;
  min-width: 320px;
}
[data-level='warn'] {
  color: var(--warning);
}
[data-level='error'] {
  color: var(--bad);
}
</style>
