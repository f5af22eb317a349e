<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { RouterLink, useRoute, useRouter } from 'vue-router';
import { callGroup, checksummed, group as currentGroup, link } from '../api/node';
import { useQuery } from '../api/query';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import { visible } from '../text/format';
import { t } from '../text/language';
import { word } from '../text/words';
import { findTokens } from '../tokens/search';

interface Hit {
  kind: string;
  id: string | number;
  group: string;
  name: string;
}

const route = useRoute(),
  router = useRouter();
const placeOf = ({ kind, id, group }: Hit): string =>
  link(kind === 'node' ? 'nodes' : kind === 'path' ? `files?path=${encodeURIComponent(id)}` : `${kind}/${id}`, group);

const hits = useQuery(async () => {
  if (!route.query.text) return [];
  const found = await callGroup<Hit[]>('search', { text: route.query.text });
  const text = String(route.query.text),
    tokens = /^(0x|\/|[#\d,]+$)/i.test(text) ? [] : await findTokens(text).catch(() => []);
  for (const token of tokens)
    if (!found.some(one => one.id === token.id)) found.push({ ...token, kind: 'address', group: currentGroup.value });
  if (found.length === 1 && route.meta.page.path === 'search') await router.replace(placeOf(found[0]));
  return found;
}, [() => route.query.text]);
</script>

<template>
  <section class="panel">
    <h2>{{ visible(String(route.query.text ?? '')) }}</h2>
    <ErrorNote :error="hits.error" />
    <p v-if="hits.value?.some(hit => hit.kind === 'address')" class="note warning">
      {{ t('Any contract can use any name, so check the address.', '任何合约都可使用任意名称，请核对地址。') }}
    </p>
    <DataTable
      :label="t('Search results', '搜索结果')"
      :count="hits.value?.length"
      :heads="[t('Result', '结果'), t('Type', '类型'), t('Group', '群组')]"
      :empty="
        t(
          'No results on this node. Check the hash, block number or name.',
          '本节点未找到结果，请检查哈希、块高或名称。',
        )
      ">
      <tr v-for="hit in hits.value" :key="placeOf(hit) + hit.id">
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
</template>
