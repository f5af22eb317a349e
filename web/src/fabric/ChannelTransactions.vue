<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { ref, watch } from 'vue';
import { RouterLink } from 'vue-router';
import { call, type Arguments } from '../api/client';
import { consoleCommand, request } from '../api/equivalents';
import { usePages } from '../api/query';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import PageTurner from '../components/PageTurner.vue';
import SameAs from '../components/SameAs.vue';
import TextField from '../components/TextField.vue';
import { useQueryParameter } from '../explorer/filters';
import { count, cut, short, time, visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import { blockLink, transactionLink } from './links';
import type { ChannelTransaction } from './types';
import { causeOf } from './words';

const props = defineProps<{ channel: string; blocks: number; block?: number }>();
const METHOD = 'channel-transactions';
const id = useQueryParameter('id'),
  typed = ref(id.value),
  isInvalidOnly = ref(false);
const given = (): Arguments => ({
  channel: props.channel,
  block: props.block,
  id: id.value || undefined,
  invalid: isInvalidOnly.value || undefined,
});
const pages = usePages<ChannelTransaction>(METHOD, given, call);
watch(
  () => props.blocks,
  () => pages.trail.value.length || pages.query.reload(),
);
watch(id, text => {
  typed.value = text;
});
watch(typed, text => {
  if (!text && id.value) id.value = '';
});

function emptyText(): string {
  if (id.value) return t('Transaction not found on this peer.', '本节点未找到该交易。');
  return pages.query.value?.older
    ? t('No transactions in this block range. Try older blocks.', '当前区块范围内没有交易，请查看更早的区块。')
    : t('No transactions found.', '暂无交易。');
}
</script>

<template>
  <section class="panel">
    <h2 v-if="block !== undefined">{{ t('Transactions in this block', '本区块的交易') }}</h2>
    <h2 v-else>{{ t(`Transactions on ${visible(channel)}`, `${visible(channel)} 的交易`) }}</h2>
    <form v-if="block === undefined" class="row fields" @submit.prevent="id = typed.trim()">
      <TextField v-model="typed" :label="t('Transaction ID', '交易 ID')" />
      <NButton attr-type="submit">{{ t('Find', '查找') }}</NButton>
    </form>
    <label v-if="!id" class="row">
      <input v-model="isInvalidOnly" type="checkbox" />{{ t('Invalid only', '只看无效交易') }}
    </label>
    <ErrorNote :error="pages.query.error" />
    <DataTable
      :label="t('Transactions', '交易')"
      :count="pages.query.value?.items.length"
      :empty="emptyText()"
      :heads="[
        'ID',
        t('Block', '区块'),
        t('Call', '调用'),
        t('Creator', '创建者'),
        t('Endorsers', '背书者'),
        t('Status', '状态'),
      ]">
      <tr v-for="(one, i) in pages.query.value?.items" :key="i" :data-transaction="one.id">
        <td>
          <RouterLink class="mono" :title="visible(one.id)" :to="transactionLink(channel, one)">{{
            short(visible(one.id)) || t('no ID', '无 ID')
          }}</RouterLink>
          <p v-if="one.time_ms" class="faint">{{ time(one.time_ms) }}</p>
        </td>
        <td>
          <RouterLink :to="blockLink(channel, one.block)">#{{ count(one.block) }}</RouterLink>
        </td>
        <td class="wraps">
          <template v-if="one.type === 'CONFIG'">{{ t('configuration', '通道配置') }}</template>
          <template v-else>
            {{ cut(visible(one.chaincode), 60) }} <code>{{ cut(visible(one.function), 60) }}</code>
          </template>
          <p v-if="one.event && one.code === 'VALID'" class="faint">
            {{ t('event', '事件') }} {{ cut(visible(one.event), 60) }}
          </p>
        </td>
        <td class="wraps names">{{ visible(one.creator) }}</td>
        <td class="wraps names">
          <p v-for="(endorser, k) in one.endorsers" :key="k">{{ visible(endorser) }}</p>
        </td>
        <td v-if="one.code === 'VALID'">
          <span class="tag good">{{ t('valid', '有效') }}</span>
        </td>
        <td v-else class="wraps outcome">
          <span class="tag error">{{ t('invalid', '无效') }}</span> {{ causeOf(one.code) }}
          <p class="faint">
            <code>{{ one.code }}</code> {{ visible(cut(one.reason, 2_000)) }}
          </p>
        </td>
      </tr>
    </DataTable>
    <PageTurner :pages="pages" />
    <SameAs :command="consoleCommand(METHOD, given())" :request="request(METHOD, given())" />
  </section>
</template>

<style scoped>
td.names {
  min-width: 200px;
}
td.outcome {
  width: 28%;
  min-width: 240px;
}
</style>
