<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { RouterLink } from 'vue-router';
import { link } from '../api/node';
import { usePages } from '../api/query';
import type { TransactionSummary } from '../api/types';
import AddressLink from '../components/AddressLink.vue';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import PathLink from '../components/PathLink.vue';
import TransactionTags from '../components/TransactionTags.vue';
import { short } from '../text/format';
import { t } from '../text/language';

const props = defineProps<{ count: number }>();
const { query } = usePages<TransactionSummary>('transactions', () => ({ count: props.count }));
</script>

<template>
  <DataTable
    :label="t('Transactions', '交易')"
    :count="query.value?.items.length"
    :heads="[t('Hash', '哈希'), t('From', '发送方'), t('To', '接收方')]"
    :empty="t('No recent transactions.', '近期没有交易。')">
    <tr v-for="one in query.value?.items" :key="one.hash">
      <td>
        <RouterLink class="mono" :to="link(`transaction/${one.hash}`)"> {{ short(one.hash) }} </RouterLink>{{ ' '
        }}<TransactionTags :tx="one" />
      </td>
      <td><AddressLink :address="one.from" /></td>
      <td>
        <PathLink v-if="one.path" :path="one.path" />
        <AddressLink v-else-if="one.to ?? one.created" :address="(one.to ?? one.created)!" />
      </td>
    </tr>
  </DataTable>
  <ErrorNote :error="query.error" />
</template>
