<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// The EIP-7702 authorisations of a transaction. The chain ignores an invalid one without failing the transaction.
import { computed, ref } from 'vue';
import { status, web3 } from '../api/node';
import { useQuery } from '../api/query';
import type { Transaction } from '../api/types';
import AddressLink from '../components/AddressLink.vue';
import DataTable from '../components/DataTable.vue';
import PartTurner from '../components/PartTurner.vue';
import { t } from '../text/language';
import { appliedAuthorizations, DIFF_OPTIONS, type StateDiff } from './state-changes';

const props = defineProps<{ tx: Transaction }>();
const SIZE = 25,
  first = ref(0);
const diff = useQuery(
  async () =>
    props.tx.block === null ? undefined : web3<StateDiff>('debug_traceTransaction', props.tx.hash, DIFF_OPTIONS),
  [() => props.tx.block],
);
const applied = computed(() => diff.value && appliedAuthorizations(props.tx, diff.value, status.value!.chain_id));
</script>

<template>
  <section class="panel" data-authorizations>
    <h2>{{ t('Account delegations (EIP-7702)', '账户委托（EIP-7702）') }}</h2>
    <p class="faint">
      {{ t('The delegate’s code runs with full control of the account.', '受托合约的代码运行时可完全控制该账户。') }}
    </p>
    <DataTable
      :label="t('Authorisations', '授权')"
      :count="tx.authorizations.length"
      :heads="[t('Account', '账户'), t('Delegate', '受托合约'), t('Chain ID', '链 ID'), 'Nonce', t('Result', '结果')]">
      <tr v-for="(one, i) in tx.authorizations.slice(first, first + SIZE)" :key="first + i">
        <td v-if="one.authority"><AddressLink :address="one.authority" /></td>
        <td v-else>{{ t('invalid signature', '签名无效') }}</td>
        <td v-if="BigInt(one.delegate)" class="wraps"><AddressLink :address="one.delegate" is-whole /></td>
        <td v-else>{{ t('none (ends the delegation)', '无（取消委托）') }}</td>
        <td class="wraps">{{ one.chain_id === '0' ? t('any', '任意') : one.chain_id }}</td>
        <td>{{ one.nonce }}</td>
        <td>
          <span v-if="applied?.[first + i]" class="tag good">{{ t('applied', '已生效') }}</span>
          <span v-else-if="applied" class="tag error">{{ t('ignored', '已忽略') }}</span>
          <span v-else-if="diff.error" class="tag warning">{{ t('result unknown', '结果未知') }}</span>
          <template v-else>…</template>
        </td>
      </tr>
    </DataTable>
    <PartTurner v-model="first" :total="tx.authorizations.length" :size="SIZE" />
    <p v-if="diff.error" class="faint">{{ diff.error }}</p>
  </section>
</template>
