<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { reactive, shallowRef } from 'vue';
import { call } from '../api/client';
import { useAction } from '../api/query';
import ChoiceField from '../components/ChoiceField.vue';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import FileField from '../components/FileField.vue';
import TextField from '../components/TextField.vue';
import { readBytes } from '../text/files';
import { count, cut, visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import { section, type Preview, type Upload } from './types';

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
const HEX = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));
const upload = defineModel<Upload>();
const chosen = shallowRef<File>(),
  action = useAction();
const options = reactive({ encoding: '', separator: '', sheet: '', header_row: '' });
const automatic = (): string => t('Automatic', '自动');

const open = (file: File): Promise<void> =>
  action.run(async () => {
    chosen.value = file;
    upload.value = undefined;
    const given = { name: file.name, file: Array.from(await readBytes(file), byte => HEX[byte]).join('') };
    upload.value = {
      ...given,
      rules: section('file', options),
      preview: await call<Preview>('reconcile-preview', { ...given, ...options }),
    };
  });
</script>

<template>
  <section class="panel">
    <h2>{{ t('1. File', '1. 文件') }}</h2>
    <p class="faint">
      {{
        t(
          'A bank statement, CSV, a workbook or JSON Lines, up to 4 MiB. The node does not keep the file.',
          '支持银行对账单、CSV、工作簿和 JSON Lines，最大 4 MiB。节点不会保留文件。',
        )
      }}
    </p>
    <FileField :label="t('Business file', '业务文件')" :open="open" />
    <form v-if="chosen" class="row fields" @submit.prevent="open(chosen)">
      <ChoiceField
        v-model="options.encoding"
        :label="t('Encoding', '编码')"
        :choices="[['', automatic()], ...ENCODINGS]" />
      <TextField v-model="options.separator" :label="t('Separator', '分隔符')" :hint="automatic()" />
      <TextField v-model="options.sheet" :label="t('Sheet', '工作表')" :hint="upload?.preview.sheets.join(', ')" />
      <TextField v-model="options.header_row" :label="t('Header row', '表头行号')" :hint="automatic()" />
      <NButton attr-type="submit" :disabled="action.isBusy">{{ t('Apply', '应用') }}</NButton>
    </form>
    <ErrorNote :error="action.error" />
    <template v-if="upload">
      <p>{{ visible(upload.name) }} · {{ t('Rows:', '行数：') }} {{ count(upload.preview.row_count) }}</p>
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
