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
  table = shallowRef<LedgerTable>();
const mode = ref('form'),
  usesForm = computed(() => mode.value === 'form'),
  rulesText = ref(''),
  lookups = shallowRef<NamedFile[]>([]);
const emptyKey = (): Record<string, string> => ({ file: '', chain: '', normalize: '' });
const keys = reactive([emptyKey()]);
const amount = reactive({ file: '', chain: '', decimals: '', decimal_separator: '', balance: '' });
const currency = reactive({ currency: '', file_currency: '', file_default_currency: '' });
const signs = reactive({ sign: '', debit: '', type: '', debitMark: '' });
const layout = reactive({ total_labels: '', footer_rows: '' });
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
    sign: [
      ['', t('As in the file', '与文件一致')],
      ['reverse', t('Reversed: debits are the transfers', '取反：借方即转账')],
      ['ignore', t('Ignored', '忽略')],
    ],
    report: [
      ['false', t('All rows', '全部行')],
      ['true', t('Differences only', '仅差异')],
    ],
  };
});

function amountRules(): Rule[] {
  const { sign, debit, type, debitMark } = signs;
  if (!type !== !debitMark.trim())
    throw new Error(t('Set both the debit mark and its column.', '请同时填写借方标记及其所在列。'));
  return section('amount', {
    ...amount,
    ...currency,
    ...(debit && { file: '', credit: amount.file, debit }),
    sign,
    file_negative_if: type && `${type} = ${debitMark}`,
  });
}

function matchingRules(): Rule[] {
  const used = keys.filter(key => key.file || key.chain);
  if (!used.length) throw new Error(t('Choose the columns of at least one key.', '请至少选择一组匹配键。'));
  return [
    ...section('reconcile', { time_zone: zone.value }),
    ...used.flatMap((key, i) => section(`field.key${i + 1}`, key)),
    ...section('file', layout),
    ...amountRules(),
    ...section('time', time),
    ...section('match.keys', { keys: used.map((_, i) => `key${i + 1}`).join(', '), ...match }),
  ];
}

function rulesArguments(given: Upload): Arguments {
  if (usesForm.value) return { rules: [...table.value!.rules, ...given.rules, ...matchingRules()] };
  checkUploadSize([...given.files, ...lookups.value].reduce((sum, [, hex]) => sum + hex.length / 2, 0));
  return { rules_file: rulesText.value, lookups: lookups.value.length ? lookups.value : undefined };
}

const action = useAction<Reconciliation>([
  upload,
  table,
  mode,
  rulesText,
  lookups,
  zone,
  () => JSON.stringify([keys, amount, currency, signs, layout, time, match, options]),
]);
const run = (given: Upload): Promise<void> =>
  action.run(() => {
    const [[name, file], ...more] = given.files;
    return callGroup<Reconciliation>('reconcile', {
      name,
      file,
      more_files: more.length ? more : undefined,
      ...rulesArguments(given),
      ...options,
    });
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
            v-model="match.amount_tolerance"
            :label="t('Amount tolerance', '金额容差')"
            :hint="t('0.01 or 0.5%', '0.01 或 0.5%')" />
        </div>
        <div class="row fields">
          <TextField
            v-model="currency.currency"
            :label="t('Token currency', '代币币种')"
            :hint="t('Its symbol, or none', '代币符号，或 none')" />
          <ChoiceField
            v-model="currency.file_currency"
            :label="t('Currency in the file', '文件币种列')"
            :choices="[choices.number[0], ...choices.file.slice(1)]" />
          <TextField
            v-model="currency.file_default_currency"
            :label="t('Currency if the file has none', '文件未注明时的币种')"
            :hint="t('Such as EUR', '如 CNY')" />
          <ChoiceField
            v-model="amount.balance"
            :label="t('Balance in the file', '文件余额列')"
            :choices="choices.file" />
        </div>
        <div class="row fields">
          <ChoiceField v-model="signs.sign" :label="t('Signs', '正负号')" :choices="choices.sign" />
          <ChoiceField
            v-model="signs.debit"
            :label="t('Separate debit column', '单独的借方列')"
            :choices="choices.file" />
          <ChoiceField
            v-model="signs.type"
            :label="t('Column that marks debits', '借贷标记列')"
            :choices="choices.file" />
          <TextField v-model="signs.debitMark" :label="t('Debit mark', '借方标记')" :hint="t('Such as D', '如 借')" />
        </div>
        <div class="row fields">
          <TextField
            v-model="layout.total_labels"
            :label="t('Label of total rows', '合计行标签')"
            :hint="t('Such as Total', '如 合计')" />
          <TextField v-model="layout.footer_rows" :label="t('Footer rows', '表尾行数')" hint="0" />
        </div>
        <div class="row fields">
          <ChoiceField v-model="time.file" :label="t('Time in the file', '文件时间列')" :choices="choices.file" />
          <ChoiceField v-model="time.date_format" :label="t('Date format', '日期格式')" :choices="choices.date" />
          <TextField v-model="zone" :label="t('Time zone', '时区')" hint="UTC" />
          <TextField
            v-model="match.time_tolerance"
            :label="t('Time tolerance', '时间容差')"
            :hint="t('0s, or 5m, 3d, any', '0s，或 5m、3d、any')" />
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
    <ResultPanel v-if="action.value" :result="action.value" />
  </div>
</template>
