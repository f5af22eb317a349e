<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, watch } from 'vue';
import { RouterLink, useRoute, useRouter } from 'vue-router';
import { call } from '../api/client';
import { callGroup, checksummed, group as currentGroup, link, offers } from '../api/node';
import { useQuery } from '../api/query';
import type { Page } from '../api/types';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import LoadingRows from '../components/LoadingRows.vue';
import { transactionLink } from '../fabric/links';
import type { Channel, ChannelTransaction } from '../fabric/types';
import { messageOf, visible } from '../text/format';
import { t } from '../text/language';
import { word } from '../text/words';
import PaymentList from '../tokens/PaymentList.vue';
import { findPayments, findTokens, SOURCES, type Payments } from '../tokens/search';

interface Hit {
  kind: string;
  id: string | number;
  group: string;
  name: string;
  place?: string;
}
interface Found {
  hits: Hit[];
  payments?: Payments;
  omissions: string[];
}

const route = useRoute(),
  router = useRouter();
const placeOf = ({ kind, id, group, place }: Hit): string =>
  place ??
  link(kind === 'node' ? 'nodes' : kind === 'path' ? `files?path=${encodeURIComponent(id)}` : `${kind}/${id}`, group);

const LABELS_MAX = 25; // The node's limit.

async function addTokens(found: Found, text: string): Promise<void> {
  try {
    const { tokens, isComplete } = await findTokens(text);
    for (const token of tokens)
      if (!found.hits.some(one => one.id === token.id))
        found.hits.push({ ...token, kind: 'address', group: currentGroup.value });
    if (!isComplete)
      found.omissions.push(t('Only the names of the most used tokens were searched.', '仅搜索了最常用代币的名称。'));
  } catch (error) {
    found.omissions.push(`${t('Token names were not searched:', '未搜索代币名称：')} ${messageOf(error)}`);
  }
}

// A reference can look like anything: a number, a path or an address.
async function addPayments(found: Found, text: string): Promise<void> {
  try {
    const payments = await findPayments(text);
    const isExact = found.hits.length > 0 && /^(0x)?[\da-f]{40,}$/i.test(text);
    if (SOURCES.some(source => payments[source].items.length || (payments[source].older && !isExact)))
      found.payments = payments;
  } catch (error) {
    found.omissions.push(`${t('Payments were not searched:', '未搜索付款：')} ${messageOf(error)}`);
  }
}

async function addFabricTransactions(found: Found, id: string): Promise<void> {
  if (!offers('channels') || !/^[\da-f]{64}$/i.test(id)) return;
  try {
    for (const { channel } of (await call<Channel[]>('channels')).filter(one => one.peer))
      for (const one of (await call<Page<ChannelTransaction>>('channel-transactions', { channel, id })).items)
        found.hits.push({ kind: 'transaction', id, group: channel, name: '', place: transactionLink(channel, one) });
  } catch (error) {
    found.omissions.push(`${t('Channels were not searched:', '未搜索通道：')} ${messageOf(error)}`);
  }
}

async function search(): Promise<Found> {
  const text = String(route.query.text ?? '');
  const found: Found = { hits: text ? await callGroup<Hit[]>('search', { text }) : [], omissions: [] };
  if (!text) return found;
  if (found.hits.length >= LABELS_MAX)
    found.omissions.push(t('More names may match. Enter a longer text.', '可能还有更多匹配的名称，请输入更长的文字。'));
  if (!/^(0x|\/|[#\d,]+$)/i.test(text)) await addTokens(found, text);
  await Promise.all([addFabricTransactions(found, text), addPayments(found, text)]);
  return found;
}

// Each navigation has a new `route.query`, even if its text is the same.
const query = useQuery(search, [() => route.query]);
const hits = computed(() => query.value?.hits);
const isInDoubt = computed(() => Boolean(query.value?.payments ?? query.value?.omissions.length));
watch(hits, found => {
  if (found?.length === 1 && !isInDoubt.value) void router.replace(placeOf(found[0]));
});
</script>

<template>
  <div class="stack">
    <section class="panel">
      <h2>{{ visible(String(route.query.text ?? '')) }}</h2>
      <ErrorNote :error="query.error" />
      <LoadingRows v-if="!query.value && !query.error" />
      <p v-for="omission in query.value?.omissions" :key="omission" class="note warning" data-cut-off>
        {{ visible(omission) }}
      </p>
      <p v-if="hits?.some(hit => hit.kind === 'address')" class="note warning">
        {{ t('Any contract can use any name, so check the address.', '任何合约都可使用任意名称，请核对地址。') }}
      </p>
      <DataTable
        :label="t('Search results', '搜索结果')"
        :count="hits?.length || (isInDoubt ? undefined : hits?.length)"
        :heads="[t('Result', '结果'), t('Type', '类型'), t('Group', '群组')]"
        :empty="
          t(
            'No results on this node. Check the hash, block number, name, payment reference or payment ID.',
            '本节点未找到结果，请检查哈希、块高、名称、付款附言或付款 ID。',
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
    <PaymentList v-if="query.value?.payments" :first="query.value.payments" />
  </div>
</template>
