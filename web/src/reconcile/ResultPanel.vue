<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { RouterLink } from 'vue-router';
import { link } from '../api/node';
import ChoiceField from '../components/ChoiceField.vue';
import DataTable from '../components/DataTable.vue';
import PartTurner from '../components/PartTurner.vue';
import { download } from '../text/files';
import { short, visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import BridgeTables from './BridgeTables.vue';
import ResultVerdict from './ResultVerdict.vue';
import { className, type Reconciliation } from './types';

const PAGE_SIZE = 25;
const props = defineProps<{ result: Reconciliation }>();
const shownClass = ref(''),
  first = ref(0);
const total = computed(() => props.result.summary.differences);
const choices = computed(() =>
  [...new Set(props.result.differences.map(line => line.class))].map(name => [name, className(name)]),
);
const lines = computed(() =>
  props.result.differences.filter(line => !shownClass.value || line.class === shownClass.value),
);
const lineHeads = computed(() => [
  t('Class', '类别'),
  t('File row', '文件行号'),
  t('Keys', '匹配键'),
  t('File amount', '文件金额'),
  t('Chain amount', '链上金额'),
  t('Difference', '差额'),
  t('Transaction', '交易'),
  t('Details', '详情'),
]);

const keysOf = (line: Record<string, string>): string =>
  [
    ...new Set(
      Object.keys(line)
        .filter(name => name.includes('.'))
        .map(name => line[name]),
    ),
  ].join(', ');
const save = (format: string, base64: string): void =>
  download(
    `reconciliation.${format}`,
    Uint8Array.from(atob(base64), byte => byte.charCodeAt(0)),
  );
</script>

<template>
  <section class="panel">
    <h2>{{ t('Result', '对账结果') }}</h2>
    <ResultVerdict :result="result" />
    <BridgeTables :summary="result.summary" />
    <div class="row">
      <NButton v-for="(content, format) in result.reports" :key="format" @click="save(format, content)">
        {{ t('Download', '下载') }} {{ format.toUpperCase() }}
      </NButton>
      <NButton @click="download('rules.ini', result.rules)">{{ t('Download rules', '下载规则') }}</NButton>
    </div>
    <template v-if="total">
      <div class="row">
        <ChoiceField
          v-model="shownClass"
          :label="t('Class', '类别')"
          :choices="[['', t('All', '全部')], ...choices]"
          @update:model-value="first = 0" />
      </div>
      <p v-if="total > result.differences.length" class="note">
        {{
          t(
            'Only the first 5,000 differences are listed. The CSV report has all of them.',
            '仅列出前 5,000 条差异，完整内容见 CSV 报告。',
          )
        }}
      </p>
      <DataTable :label="t('Differences', '差异')" :count="lines.length" :heads="lineHeads">
        <tr v-for="(line, i) in lines.slice(first, first + PAGE_SIZE)" :key="i">
          <td>{{ className(line.class) }}</td>
          <td>{{ line.file_row }}</td>
          <td class="wraps">{{ visible(keysOf(line)) }}</td>
          <td>{{ line.file_amount }}</td>
          <td>{{ line.chain_amount }}</td>
          <td>{{ line.difference }}</td>
          <td>
            <RouterLink v-if="line.transaction_hash" :to="link(`transaction/${line.transaction_hash}`)" target="_blank">
              {{ short(line.transaction_hash) }}
            </RouterLink>
          </td>
          <td class="wraps" lang="en">{{ visible(line.detail ?? '') }}</td>
        </tr>
      </DataTable>
      <PartTurner v-model="first" :total="lines.length" :size="PAGE_SIZE" />
    </template>
  </section>
</template>
