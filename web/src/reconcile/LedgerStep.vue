<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { reactive, ref, shallowRef, watchEffect } from 'vue';
import { entriesOf, parseAbi } from '../abi/coding';
import { contractAt } from '../abi/contracts';
import type { Parameter } from '../abi/values';
import { callGroup } from '../api/node';
import { useAction } from '../api/query';
import ChoiceField from '../components/ChoiceField.vue';
import ErrorNote from '../components/ErrorNote.vue';
import TextField from '../components/TextField.vue';
import { t } from '../text/language';
import { NButton } from '../ui';
import { section, type LedgerTable, type Rule } from './types';

interface Table {
  name: string;
  columns: { name: string }[];
}

const TRANSFER_COLUMNS = [
  'transaction_hash',
  'from_address',
  'to_address',
  'amount',
  'token_address',
  'token_id',
  'block_number',
  'log_index',
];
const PAYMENT_COLUMNS = ['reference', 'kind', ...TRANSFER_COLUMNS.filter(name => name !== 'token_id')];
const emit = defineEmits<{ choose: [table: LedgerTable | undefined] }>();
const kind = ref('transfers'),
  address = ref(''),
  abi = ref(''),
  event = ref(''),
  action = useAction();
const filter = reactive({ token_address: '', from_address: '', to_address: '' }),
  account = ref('');
const events = shallowRef<{ tables: Table[]; rules: Rule[] }>();

function declared(parameters: Parameter[] = []): string {
  const words = parameters.map(one => [
    one.type.replace('tuple', () => declared(one.components)),
    one.indexed && 'indexed',
    one.name,
  ]);
  return `(${words.map(one => one.filter(Boolean).join(' ')).join(', ')})`;
}

// The rules hold signatures instead of an ABI file, so that they work on their own when downloaded.
async function signatures(): Promise<string> {
  const text = abi.value.trim();
  if (text && !/^[[{]/.test(text)) return text.replace(/\s+/g, ' ');
  const entries = (text ? entriesOf(parseAbi(text)) : (await contractAt(address.value.trim())).abi).filter(
    one => one.type === 'event',
  );
  if (!entries.length)
    throw new Error(t('No events are known for this contract. Enter its ABI.', '未找到该合约的事件，请输入 ABI。'));
  return [...new Set(entries.map(one => `event ${one.name}${declared(one.inputs)}`))].join('; ');
}

const loadEvents = (): Promise<void> =>
  action.run(async () => {
    events.value = undefined;
    const rules = section('contract.app', { address: address.value, signatures: await signatures() });
    const { tables } = await callGroup<{ tables: Table[] }>('reconcile-tables', { rules });
    events.value = { rules, tables: tables.filter(one => one.name.startsWith('app_evt_')) };
    event.value = events.value.tables[0]?.name ?? '';
  });

// An account's statement has both directions, and what the account sends is negative.
function accountRules(): Rule[] {
  const own = account.value.trim();
  return [
    ...section('chain.only', { 'from_address | to_address': own }),
    ...section('amount', { chain_negative_if: own && `from_address = ${own}` }),
  ];
}

function paymentTable(): LedgerTable | undefined {
  const { token_address: token, ...parties } = filter;
  if (!token.trim()) return undefined;
  const source: Rule[] = [...section('token.token', { address: token }), ['chain', 'table', 'token_payments']];
  return { columns: PAYMENT_COLUMNS, rules: [...source, ...section('chain.only', parties), ...accountRules()] };
}

watchEffect(() => {
  const chosen = events.value?.tables.find(one => one.name === event.value);
  if (kind.value === 'transfers')
    emit('choose', { columns: TRANSFER_COLUMNS, rules: [...section('chain.only', filter), ...accountRules()] });
  else if (kind.value === 'payments') emit('choose', paymentTable());
  else
    emit(
      'choose',
      chosen && {
        columns: chosen.columns.map(one => one.name),
        rules: [...events.value!.rules, ['chain', 'table', chosen.name]],
      },
    );
});
</script>

<template>
  <section class="panel">
    <h2>{{ t('2. Ledger', '2. 账本') }}</h2>
    <div class="row fields">
      <ChoiceField
        v-model="kind"
        :label="t('Compare with', '对账对象')"
        :choices="[
          ['transfers', t('Token transfers', '代币转账')],
          ['payments', t('Token payments with references', '带附言的代币付款')],
          ['event', t('Contract event', '合约事件')],
        ]" />
      <template v-if="kind !== 'event'">
        <TextField
          v-model="filter.token_address"
          :label="t('Token address', '代币地址')"
          :hint="kind === 'payments' ? '0x…' : t('Any', '不限')" />
        <TextField
          v-model="account"
          :label="t('Statement of account', '对账账户')"
          :hint="t('Its payments out are negative', '转出记为负数')" />
        <TextField v-model="filter.from_address" :label="t('Sender', '发送方')" :hint="t('Any', '不限')" />
        <TextField v-model="filter.to_address" :label="t('Recipient', '接收方')" :hint="t('Any', '不限')" />
      </template>
      <template v-else>
        <TextField
          v-model="address"
          :label="t('Contract address', '合约地址')"
          @update:model-value="events = undefined" />
        <TextField
          v-model="abi"
          type="textarea"
          :label="t('ABI or event signature', 'ABI 或事件签名')"
          :hint="t('The saved ABI', '已保存的 ABI')"
          @update:model-value="events = undefined" />
        <ChoiceField
          v-if="events"
          v-model="event"
          :label="t('Event', '事件')"
          :choices="events.tables.map(one => [one.name, one.name.replace('app_evt_', '')])" />
        <NButton v-else :disabled="action.isBusy" @click="loadEvents">{{ t('Load events', '加载事件') }}</NButton>
      </template>
    </div>
    <p v-if="kind === 'payments'" class="faint">
      {{
        t(
          "This omits confidential payments. To include them, run “hanse reconcile” with the auditor's keys on the auditor's machine.",
          '不含保密付款。如需包含，请在审计方的机器上使用审计密钥运行“hanse reconcile”。',
        )
      }}
    </p>
    <ErrorNote :error="action.error" />
  </section>
</template>
