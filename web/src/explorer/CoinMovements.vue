<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// Every coin that a transaction moved: its value, the payments of contracts, and its fee.
import { computed, ref } from 'vue';
import type { Transaction } from '../api/types';
import AddressLink from '../components/AddressLink.vue';
import DataTable from '../components/DataTable.vue';
import PartTurner from '../components/PartTurner.vue';
import { coins, count } from '../text/format';
import { t } from '../text/language';
import type { CoinMovements } from './coins';

const props = defineProps<{ tx: Transaction & { coin_movements?: CoinMovements | null } }>();
const SIZE = 25,
  first = ref(0),
  items = computed(() => props.tx.coin_movements?.items ?? []),
  total = computed(() => props.tx.coin_movements?.count ?? 0);

const kindName = (kind: string): string =>
  ({
    transaction: t('Sent with the transaction', '随交易发送'),
    contract: t('Paid by a contract', '合约付款'),
    self_destruct: t('Self-destruct', '合约自毁'),
    fee: t('Fee', '手续费'),
    mint: t('Minted', '铸造'),
    burn: t('Burnt', '销毁'),
    built_in: t('Moved by a built-in contract', '内置合约划转'),
  })[kind] ?? kind;
</script>

<template>
  <p v-if="tx.coin_movements === null" class="note warning">
    {{
      t(
        'Payments by contracts are unknown for this transaction, because the node cannot execute its block again.',
        '节点无法重新执行该区块，因此无法得知本交易中合约的付款。',
      )
    }}
  </p>
  <section v-else-if="items.some(one => !['transaction', 'fee'].includes(one.kind))" class="panel" data-coins>
    <h2>{{ t('Coin movements', '原生币流动') }}</h2>
    <p v-if="items.length < total" class="note warning">
      {{
        t(
          `Showing the first ${count(items.length)} of ${count(total)}. “hanse export” lists them all.`,
          `仅显示前 ${count(items.length)} 条（共 ${count(total)} 条）。“hanse export”可列出全部。`,
        )
      }}
    </p>
    <DataTable
      :label="t('Coin movements', '原生币流动')"
      :count="items.length"
      :heads="[t('Type', '类型'), t('From', '发送方'), t('To', '接收方'), t('Coins', '原生币')]">
      <tr v-for="(one, i) in items.slice(first, first + SIZE)" :key="i">
        <td>{{ kindName(one.kind) }}</td>
        <td><AddressLink v-if="one.from" :address="one.from" /></td>
        <td><AddressLink v-if="one.to" :address="one.to" /></td>
        <td>{{ coins(one.amount) }}</td>
      </tr>
    </DataTable>
    <PartTurner v-model="first" :total="items.length" :size="SIZE" />
  </section>
</template>
