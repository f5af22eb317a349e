<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed } from 'vue';
import { RouterLink, useRoute, useRouter } from 'vue-router';
import { callGroup, checksummed, group as currentGroup, link } from '../api/node';
import { useQuery } from '../api/query';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import { messageOf, visible } from '../text/format';
import { t } from '../text/language';
import { word } from '../text/words';
import PaymentList from '../tokens/PaymentList.vue';
import { findPayments, findTokens, type Payments } from '../tokens/search';

interface Hit {
  kind: string;
  id: string | number;
  group: string;
  name: string;
}
interface Found {
  hits: Hit[];
  payments?: Payments;
  paymentError?: string;
}

const route = useRoute(),
  router = useRouter();
const placeOf = ({ kind, id, group }: Hit): string =>
  link(kind === 'node' ? 'nodes' : kind === 'path' ? `files?path=${encodeURIComponent(id)}` : `${kind}/${id}`, group);

async function findNamed(text: string): Promise<Hit[]> {
  const found = await callGroup<Hit[]>('search', { text });
  const tokens = /^(0x|\/|[#\d,]+$)/i.test(text) ? [] : await findTokens(text).catch(() => []);
  for (const token of tokens)
    if (!found.some(one => one.id === token.id)) found.push({ ...token, kind: 'address', group: currentGroup.value });
  return found;
}

const query = useQuery(async (): Promise<Found> => {
  const text = String(route.query.text ?? '');
  if (!text) return { hits: [] };
  const found: Found = { hits: await findNamed(text) };
  // A plain number or a name can also be a payment's reference.
  if (!found.hits.length || !/^(0x|[/#]|[\da-f]{40})/i.test(text))
    try {
      const payments = await findPayments(text);
      if (payments.items.length || payments.older) found.payments = payments;
    } catch (error) {
      found.paymentError = `${t('Payments were not searched:', '未搜索付款：')} ${messageOf(error)}`;
    }
  if (found.hits.length === 1 && !found.payments && !found.paymentError && route.meta.page.path === 'search')
    await router.replace(placeOf(found.hits[0]));
  return found;
}, [() => route.query.text]);
const hits = computed(() => query.value?.hits);
</script>

<template>
  <div class="stack">
    <section class="panel">
      <h2>{{ visible(String(route.query.text ?? '')) }}</h2>
      <ErrorNote :error="query.error || query.value?.paymentError || ''" />
      <p v-if="hits?.some(hit => hit.kind === 'address')" class="note warning">
        {{ t('Any contract can use any name, so check the address.', '任何合约都可使用任意名称，请核对地址。') }}
      </p>
      <DataTable
        :label="t('Search results', '搜索结果')"
        :count="hits?.length || (query.value?.payments ? undefined : hits?.length)"
        :heads="[t('Result', '结果'), t('Type', '类型'), t('Group', '群组')]"
        :empty="
          t(
            'No results on this node. Check the hash, block number, name or payment reference.',
            '本节点未找到结果，请检查哈希、块高、名称或付款附言。',
          )
        ">
        <tr v-for="hit in hits" :key="placeOf(hit) + hit.id">
          <td class="wraps">
            <RouterLink :to="placeOf(hit)">
              {{ visible(hit.name) }}
              <span class="mono">{{
                visible(hit.kind === 'address' ? checksummed(String(hit.id)) : String(hit.id))
              }}</span>
            </RouterLink>
          </td>
          <td>{{ word(hit.kind) }}</td>
          <td>{{ hit.group }}</td>
        </tr>
      </DataTable>
    </section>
    <PaymentList
      v-if="query.value?.payments && query.value.payments.reference === route.query.text"
      :first="query.value.payments" />
  </div>
</template>
