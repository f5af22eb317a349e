<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// The statements' accounts, the bridge from the opening to the closing balance, and the comparison of balances.
import DataTable from '../components/DataTable.vue';
import { count, visible } from '../text/format';
import { t } from '../text/language';
import { className, type Reconciliation } from './types';

const LINES = new Map([
  ['Opening balance', '期初余额'],
  ['Closing balance', '期末余额'],
  ['Net movement', '净发生额'],
]);
defineProps<{ summary: Reconciliation['summary'] }>();
</script>

<template>
  <DataTable
    :label="t('Accounts', '账户')"
    :count="summary.accounts.length || undefined"
    :heads="[
      t('Account', '账户'),
      t('Currency', '币种'),
      t('Statements', '对账单数'),
      t('First day', '开始日期'),
      t('Last day', '结束日期'),
      t('Opening balance', '期初余额'),
      t('Closing balance', '期末余额'),
    ]">
    <tr v-for="(one, i) in summary.accounts" :key="i">
      <td class="wraps">{{ visible(one.account) }}</td>
      <td>{{ visible(one.currency) }}</td>
      <td>{{ count(one.statements) }}</td>
      <td>{{ one.from }}</td>
      <td>{{ one.to }}</td>
      <td>{{ one.opening ?? '–' }}</td>
      <td>{{ one.closing ?? '–' }}</td>
    </tr>
  </DataTable>
  <DataTable
    :label="t('Bridge', '余额调节表')"
    :count="summary.bridge.length"
    :heads="[
      t('Line', '项目'),
      t('File rows', '文件行数'),
      t('File sum', '文件合计'),
      t('Chain rows', '链上行数'),
      t('Chain sum', '链上合计'),
    ]">
    <tr v-for="({ line, kind, file, chain }, i) in summary.bridge" :key="i" :class="{ balance: kind === 'balance' }">
      <td class="wraps">{{ kind === 'class' ? className(line) : visible(t(line, LINES.get(line) ?? line)) }}</td>
      <template v-for="(side, j) in [file, chain]" :key="j">
        <td>{{ side?.rows ? count(side.rows) : '' }}</td>
        <td>{{ side?.sum ?? '–' }}</td>
      </template>
    </tr>
  </DataTable>
  <dl v-if="summary.balance" class="facts" data-balance>
    <dt>{{ t('Balance in the file', '文件余额') }}</dt>
    <dd>{{ summary.balance.file }}</dd>
    <dt>{{ t('Balance on the chain', '链上余额') }}</dt>
    <dd>{{ summary.balance.chain }}</dd>
    <dt>{{ t('Offset', '固定差额') }}</dt>
    <dd>{{ summary.balance.offset }}</dd>
    <dt>{{ t('Open and accepted rows', '未达及已认可项') }}</dt>
    <dd>{{ summary.balance.open_items }}</dd>
    <dt>{{ t('Unexplained', '未解释差额') }}</dt>
    <dd :class="{ bad: Number(summary.balance.unexplained) !== 0 }">
      <strong>{{ summary.balance.unexplained }}</strong>
    </dd>
  </dl>
</template>

<style scoped>
.balance {
  font-weight: 600;
}
</style>
