<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, reactive, ref, shallowRef, watch } from 'vue';
import type { Arguments } from '../api/client';
import { callGroup, may, session } from '../api/node';
import { useAction } from '../api/query';
import ChoiceField from '../components/ChoiceField.vue';
import ErrorNote from '../components/ErrorNote.vue';
import TextField from '../components/TextField.vue';
import FileStep from '../reconcile/FileStep.vue';
import LedgerStep from '../reconcile/LedgerStep.vue';
import ResultPanel from '../reconcile/ResultPanel.vue';
import RulesStep from '../reconcile/RulesStep.vue';
import {
  checkUploadSize,
  section,
  type LedgerTable,
  type NamedFile,
  type Reconciliation,
  type Rule,
  type Upload,
} from '../reconcile/types';
import { visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';

const upload = shallowRef<Upload>(),
  table = shallowRef<LedgerTable>(),
  result = shallowRef<Reconciliation>(),
  action = useAction();
const mode = ref('form'),
  usesForm = computed(() => mode.value === 'form'),
  rulesText = ref(''),
  lookups = shallowRef<NamedFile[]>([]);
const emptyKey = (): Record<string, string> => ({ file: '', chain: '', normalize: '' });
const keys = reactive([emptyKey()]);
const amount = reactive({ file: '', chain: '', decimals: '', decimal_separator: '', currency: '' });
const time = reactive({ file: '', date_format: '' });
const match = reactive({ amount_tolerance: '', time_tolerance: '' });
const options = reactive({ from: '', to: '', from_block: '', to_block: '', differences_only: 'false' });
const zone = ref(Intl.DateTimeFormat().resolvedOptions().timeZone);

const choices = computed(() => {
  const none = ['', t('None', '无')],
    automatic = ['', t('Automatic', '自动')];
  return {
    file: [
      none,
      ...(upload.value?.preview?.columns.map(one => [one.reference, visible(one.name || one.reference)]) ?? []),
    ],
    chain: [none, ...(table.value?.columns.map(name => [name, name]) ?? [])],
    normalize: [
      ['', t('Exact', '精确')],
      ['case', t('Ignore case', '忽略大小写')],
      ['leading_zeros', t('Ignore leading zeros', '忽略前导零')],
      ['hex', t('Hexadecimal', '十六进制')],
      ['bytes_as_text', t('Bytes as text', '字节按文本比较')],
    ],
    number: [automatic, ['point', '1,234.56'], ['comma', '1.234,56']],
    date: [
      automatic,
      ['dmy', '31/01/2026'],
      ['mdy', '01/31/2026'],
      ['ymd', '2026/01/31'],
      ['excel', t('Excel day number', 'Excel 日期序号')],
    ],
    report: [
      ['false', t('All rows', '全部行')],
      ['true', t('Differences only', '仅差异')],
    ],
  };
});

function matchingRules(): Rule[] {
  const used = keys.filter(key => key.file || key.chain);
  if (!used.length) throw new Error(t('Choose the columns of at least one key.', '请至少选择一组匹配键。'));
  return [
    ...section('reconcile', { time_zone: zone.value }),
    ...used.flatMap((key, i) => section(`field.key${i + 1}`, key)),
    ...section('amount', amount),
    ...section('time', time),
    ...section('match.keys', { keys: used.map((_, i) => `key${i + 1}`).join(', '), ...match }),
  ];
}

function rulesArguments(given: Upload): Arguments {
  if (usesForm.value) return { rules: [...table.value!.rules, ...given.rules, ...matchingRules()] };
  checkUploadSize([...given.files, ...lookups.value].reduce((sum, [, hex]) => sum + hex.length / 2, 0));
  return { rules_file: rulesText.value, lookups: lookups.value.length ? lookups.value : undefined };
}

// A result is shown only with the input that led to it.
let inputVersion = 0;
watch([upload, table, mode, rulesText, lookups, keys, amount, time, match, options, zone], () => {
  inputVersion++;
  result.value = undefined;
});

const run = (given: Upload): Promise<void> =>
  action.run(async () => {
    result.value = undefined;
    const version = inputVersion,
      [[name, file], ...more] = given.files;
    const answer = await callGroup<Reconciliation>('reconcile', {
      name,
      file,
      more_files: more.length ? more : undefined,
      ...rulesArguments(given),
      ...options,
    });
    if (version === inputVersion) result.value = answer;
  });

watch(
  () => session.value?.name,
  () => {
    upload.value = undefined;
    rulesText.value = '';
    lookups.value = [];
  },
);
</script>

<template>
  <p v-if="!may('developer')" class="note">
    {{ t('Log in as a developer or administrator to reconcile a file.', '请以开发者或管理员身份登录后对账。') }}
  </p>
  <div v-else class="stack">
    <div class="panel">
      <div class="row fields">
        <ChoiceField
          v-model="mode"
          :label="t('Rules from', '规则来源')"
          :choices="[
            ['form', t('This form', '本页表单')],
            ['file', t('A rules file', '规则文件')],
          ]" />
      </div>
    </div>
    <FileStep :key="session?.name" v-model="upload" :has-preview="usesForm" />
    <LedgerStep v-show="usesForm" @choose="table = $event" />
    <RulesStep v-if="!usesForm" v-model="rulesText" v-model:lookups="lookups" />
    <form v-if="upload && (usesForm ? table : rulesText.trim())" class="panel" @submit.prevent="run(upload)">
      <h2>{{ usesForm ? t('3. Columns and period', '3. 列映射与期间') : t('3. Period', '3. 期间') }}</h2>
      <template v-if="usesForm">
        <div v-for="(key, i) in keys" :key="i" class="row fields">
          <ChoiceField
            v-model="key.file"
            :label="t(`Key ${i + 1} in the file`, `文件匹配键 ${i + 1}`)"
            :choices="choices.file" />
          <ChoiceField
            v-model="key.chain"
            :label="t(`Key ${i + 1} on the chain`, `链上匹配键 ${i + 1}`)"
            :choices="choices.chain" />
          <ChoiceField
            v-model="key.normalize"
            :label="t(`Key ${i + 1} comparison`, `匹配键 ${i + 1} 比较方式`)"
            :choices="choices.normalize" />
          <NButton v-if="i === keys.length - 1" @click="keys.push(emptyKey())">{{
            t('Add key', '添加匹配键')
          }}</NButton>
        </div>
        <div class="row fields">
          <ChoiceField v-model="amount.file" :label="t('Amount in the file', '文件金额列')" :choices="choices.file" />
          <ChoiceField
            v-model="amount.chain"
            :label="t('Amount on the chain', '链上金额列')"
            :choices="choices.chain" />
          <ChoiceField
            v-model="amount.decimal_separator"
            :label="t('Number format', '数字格式')"
            :choices="choices.number" />
          <TextField v-model="amount.decimals" :label="t('Token decimals', '代币精度')" hint="0" />
          <TextField
            v-model="amount.currency"
            :label="t('Token currency', '代币币种')"
            :hint="t('Such as EUR', '如 CNY')" />
          <TextField
            v-model="match.amount_tolerance"
            :label="t('Amount tolerance', '金额容差')"
            :hint="t('0.01 or 0.5%', '0.01 或 0.5%')" />
        </div>
        <div class="row fields">
          <ChoiceField v-model="time.file" :label="t('Time in the file', '文件时间列')" :choices="choices.file" />
          <ChoiceField v-model="time.date_format" :label="t('Date format', '日期格式')" :choices="choices.date" />
          <TextField v-model="zone" :label="t('Time zone', '时区')" hint="UTC" />
          <TextField
            v-model="match.time_tolerance"
            :label="t('Time tolerance', '时间容差')"
            :hint="t('5m or 3d', '5m 或 3d')" />
        </div>
      </template>
      <div class="row fields">
        <TextField v-model="options.from" :label="t('First day', '开始日期')" hint="YYYY-MM-DD" />
        <TextField v-model="options.to" :label="t('Last day', '结束日期')" hint="YYYY-MM-DD" />
        <TextField v-model="options.from_block" :label="t('Or first block', '或起始块高')" />
        <TextField v-model="options.to_block" :label="t('Or last block', '或结束块高')" />
        <ChoiceField
          v-model="options.differences_only"
          :label="t('Report content', '报告内容')"
          :choices="choices.report" />
        <NButton type="primary" attr-type="submit" :disabled="action.isBusy">{{
          action.isBusy ? t('Running…', '对账中…') : t('Reconcile', '开始对账')
        }}</NButton>
      </div>
      <ErrorNote :error="action.error" />
    </form>
    <ResultPanel v-if="result" :result="result" />
  </div>
</template>
