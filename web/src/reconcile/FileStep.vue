<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { reactive, shallowRef, watch } from 'vue';
import { call } from '../api/client';
import { useAction } from '../api/query';
import ChoiceField from '../components/ChoiceField.vue';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import FileField from '../components/FileField.vue';
import TextField from '../components/TextField.vue';
import { count, cut, visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import { readFiles, section, type Preview, type Upload } from './types';

const ENCODINGS = [
  'utf-8',
  'utf-16le',
  'utf-16be',
  'gb18030',
  'windows-1252',
  'windows-1250',
  'windows-1251',
  'windows-1254',
  'big5',
  'shift_jis',
  'euc-kr',
];
// A rules file has its own options for reading, so a preview without them could mislead.
const props = defineProps<{ hasPreview: boolean }>();
const upload = defineModel<Upload>();
const chosen = shallowRef<File[]>(),
  action = useAction();
const options = reactive({ encoding: '', separator: '', sheet: '', header_row: '' });
const automatic = (): string => t('Automatic', '自动');

const load = (given: File[]): Promise<void> =>
  action.run(async () => {
    chosen.value = given;
    upload.value = undefined;
    const files = await readFiles(given),
      [[name, file]] = files,
      rules = section('file', options);
    const preview = props.hasPreview ? await call<Preview>('reconcile-preview', { name, file, ...options }) : undefined;
    upload.value = { files, rules, preview };
  });
let loading: Promise<void> = Promise.resolve();
const open = (given: File[]): Promise<void> => (loading = loading.then(() => load(given)));
watch(
  () => props.hasPreview,
  () => chosen.value && open(chosen.value),
);
</script>

<template>
  <section class="panel">
    <h2>{{ t('1. File', '1. 文件') }}</h2>
    <p class="faint">
      {{
        t(
          'Bank statements, CSV, workbooks or JSON Lines: one file or several, up to 4 MiB in total. The node does not keep them.',
          '支持银行对账单、CSV、工作簿和 JSON Lines，可选多个文件，合计最大 4 MiB。节点不会保留文件。',
        )
      }}
    </p>
    <FileField :label="t('Business file', '业务文件')" :open-all="open" />
    <form v-if="chosen && hasPreview" class="row fields" @submit.prevent="open(chosen)">
      <ChoiceField
        v-model="options.encoding"
        :label="t('Encoding', '编码')"
        :choices="[['', automatic()], ...ENCODINGS]" />
      <TextField v-model="options.separator" :label="t('Separator', '分隔符')" :hint="automatic()" />
      <TextField v-model="options.sheet" :label="t('Sheet', '工作表')" :hint="upload?.preview?.sheets.join(', ')" />
      <TextField v-model="options.header_row" :label="t('Header row', '表头行号')" :hint="automatic()" />
      <NButton attr-type="submit" :disabled="action.isBusy">{{ t('Apply', '应用') }}</NButton>
    </form>
    <ErrorNote :error="action.error" />
    <p v-for="([name], i) in upload?.files" :key="i" class="wraps">
      {{ visible(name) }}
      <template v-if="!i && upload?.preview"
        >· {{ t('Rows:', '行数：') }} {{ count(upload.preview.row_count) }}</template
      >
    </p>
    <template v-if="hasPreview && upload?.preview">
      <DataTable
        :label="t('Preview', '预览')"
        :count="upload.preview.rows.length"
        :heads="upload.preview.columns.map(one => visible(one.name || one.reference))">
        <tr v-for="(row, i) in upload.preview.rows.slice(0, 8)" :key="i">
          <td v-for="(cell, j) in row" :key="j">{{ visible(cut(cell, 80)) }}</td>
        </tr>
      </DataTable>
      <template v-for="one in upload.preview.columns" :key="one.reference">
        <p v-if="one.ambiguity" class="note" lang="en">{{ visible(`${one.name}: ${one.ambiguity.text}`) }}</p>
        <p v-if="one.damaged_ids" class="note">
          {{ visible(one.name) }}: {{ t('a spreadsheet has damaged some IDs.', '部分编号已被电子表格软件损坏。') }}
        </p>
      </template>
    </template>
  </section>
</template>
