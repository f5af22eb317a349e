<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue';
import { type Arguments } from '../api/client';
import { consoleCommand, request } from '../api/equivalents';
import { useAction, useQuery } from '../api/query';
import ChoiceField from '../components/ChoiceField.vue';
import ErrorNote from '../components/ErrorNote.vue';
import SameAs from '../components/SameAs.vue';
import TextField from '../components/TextField.vue';
import { download } from '../text/files';
import { count } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import { entriesAsCsv, findEntries, type Found } from './entries';
import EntryTable from './EntryTable.vue';

const PAGE_SIZE = 50,
  EXPORTED_MAX = 100_000,
  DAY_MS = 86_400_000;

const props = defineProps<{ process?: string }>();
const emit = defineEmits<{ search: [] }>();
const period = ref('7'),
  firstDay = ref(''),
  lastDay = ref(''),
  kind = ref(''),
  caller = ref(''),
  text = ref('');
const periods = computed(() => [
  ['1', t('Last 24 hours', '最近 24 小时')],
  ['7', t('Last 7 days', '最近 7 天')],
  ['30', t('Last 30 days', '最近 30 天')],
  ['all', t('All time', '全部时间')],
  ['dates', t('Choose dates', '选择日期')],
]);
const kinds = computed(() => [
  ['', t('Everything', '全部')],
  ['change', t('Changes', '变更')],
  ['denial', t('Denied requests and failed logins', '被拒绝的请求与登录失败')],
  ['login', t('Logins and logouts', '登录与退出')],
  ['read', t('Reads', '读取')],
]);

const filter = shallowRef<Arguments>({});

/** Returns midnight in the browser's time zone, `offset` days after the date. */
function midnight(date: string, offset: number): string | undefined {
  if (!date) return undefined;
  const day = new Date(`${date}T00:00`);
  day.setDate(day.getDate() + offset);
  return day.toJSON();
}

function timeRange(): Arguments {
  if (period.value === 'dates') return { since: midnight(firstDay.value, 0), until: midnight(lastDay.value, 1) };
  return period.value === 'all' ? {} : { since: new Date(Date.now() - Number(period.value) * DAY_MS).toISOString() };
}

function search(): void {
  filter.value = {
    process: props.process,
    ...timeRange(),
    kind: kind.value || undefined,
    caller: caller.value.trim() || undefined,
    text: text.value.trim() || undefined,
  };
}
watch([period, firstDay, lastDay, kind], search, { immediate: true });

const entries = useQuery(isWanted => findEntries(filter.value, null, PAGE_SIZE, isWanted), [filter]);
const found = computed(() => entries.value);
const extending = useAction([filter]),
  exporting = useAction([filter]);

const showOlder = (shown: Found): Promise<void> =>
  extending.run(async () => {
    const isWanted = (): boolean => entries.value === shown;
    const more = await findEntries(filter.value, shown.older, PAGE_SIZE, isWanted);
    if (isWanted())
      entries.value = {
        items: [...shown.items, ...more.items],
        older: more.older,
        damaged_lines: shown.damaged_lines + more.damaged_lines,
      };
  });

function submit(): void {
  search();
  emit('search');
}

function showCaller(name: string): void {
  caller.value = name;
  search();
}

const exportAll = (): Promise<void> =>
  exporting.run(async () => {
    const all = await findEntries(filter.value, null, EXPORTED_MAX);
    if (all.older)
      throw new Error(
        t(
          'There are too many entries for one file. Choose a shorter period.',
          '记录过多，无法导出到一个文件。请缩短时间范围。',
        ),
      );
    download('audit.csv', entriesAsCsv(all.items));
  });
</script>

<template>
  <section class="panel" data-entries :aria-busy="entries.isBusy || extending.isBusy">
    <h2>{{ t('Who did what?', '谁做了什么？') }}</h2>
    <form class="row fields" @submit.prevent="submit">
      <ChoiceField v-model="period" :label="t('Period', '时间范围')" :choices="periods" />
      <template v-if="period === 'dates'">
        <label class="field">
          <span>
            {{ t('First day', '开始日期') }}
          </span>
          <input v-model="firstDay" type="date" max="9998-12-31" />
        </label>
        <label class="field">
          <span>
            {{ t('Last day', '结束日期') }}
          </span>
          <input v-model="lastDay" type="date" max="9998-12-31" />
        </label>
      </template>
      <ChoiceField v-model="kind" :label="t('Show', '类型')" :choices="kinds" />
      <TextField v-model="caller" :label="t('Who', '操作者')" :hint="t('Click a name below', '点击下方的名称')" />
      <TextField v-model="text" :label="t('Contains', '包含')" :hint="t('Any text', '任意文字')" />
      <NButton type="primary" attr-type="submit">{{ t('Search', '搜索') }}</NButton>
    </form>
    <ErrorNote :error="entries.error || extending.error" />
    <p v-if="found?.damaged_lines" class="note error" role="alert">
      {{
        t(
          `Altered or damaged entries that cannot be shown: ${count(found.damaged_lines)}`,
          `无法显示的被篡改或损坏记录：${count(found.damaged_lines)} 条`,
        )
      }}
    </p>
    <p v-if="found?.items.length && (filter.kind || filter.caller || filter.text)" class="faint">
      {{ t('The numbers skip the entries that your filter hides.', '被筛选条件隐藏的记录会使序号不连续。') }}
    </p>
    <EntryTable
      :entries="found?.items"
      :empty="
        found?.older
          ? t('No matching entries so far.', '暂未找到符合条件的记录。')
          : t('No matching entries in this period.', '此时间范围内没有符合条件的记录。')
      "
      @choose="showCaller" />
    <p v-if="found?.items.some(one => one.sequence === null)" class="faint">
      {{
        t(
          'Unprotected entries were recorded while the protected log was off. They are listed last, and changes to them cannot be detected.',
          '未受保护的记录产生于受保护日志关闭期间。它们排在最后，对它们的改动无法被发现。',
        )
      }}
    </p>
    <div v-if="found?.older || found?.items.length" class="row">
      <NButton v-if="found.older" size="small" :disabled="extending.isBusy" @click="showOlder(found)">{{
        t('Show older entries', '显示更早的记录')
      }}</NButton>
      <span v-else class="faint">{{
        t(`Matching entries: ${count(found.items.length)}`, `符合条件的记录：${count(found.items.length)} 条`)
      }}</span>
      <NButton size="small" :disabled="exporting.isBusy" @click="exportAll">{{
        t('Export all matches as CSV', '导出全部结果为 CSV')
      }}</NButton>
    </div>
    <ErrorNote :error="exporting.error" />
    <SameAs :command="consoleCommand('audit-search', filter)" :request="request('audit-search', filter)" />
  </section>
</template>

<style scoped>
input[type='date'] {
  height: 34px;
  padding: 0 8px;
  border: 1px solid var(--line);
  border-radius: 6px;
  background: var(--panel);
  color: inherit;
  font: inherit;
}
</style>
