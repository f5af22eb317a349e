<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { RouterLink } from 'vue-router';
import { link } from '../api/node';
import { usePages } from '../api/query';
import type { LogEntry, TransactionSummary } from '../api/types';
import ProposedCalls from '../calls/ProposedCalls.vue';
import { short, timeWithZone } from '../text/format';
import { t } from '../text/language';
import CutOffNote from './CutOffNote.vue';
import EventItem from './EventItem.vue';
import PageTurner from './PageTurner.vue';

const props = defineProps<{ address: string }>();
const pages = usePages<TransactionSummary>('transactions', () => ({
  address: props.address,
  only: 'events',
  count: 10,
}));
const wanted = (one: TransactionSummary): LogEntry[] =>
  (one.events ?? []).filter(event => event.address === props.address).reverse();
</script>

<template>
  <template v-for="one in pages.query.value?.items" :key="one.hash">
    <CutOffNote v-if="one.omitted_events" :shown="one.events!.length" :total="one.events!.length + one.omitted_events">
      <RouterLink :to="link(`transaction/${one.hash}`)">{{
        t(`See all events of ${short(one.hash)}`, `查看 ${short(one.hash)} 的全部事件`)
      }}</RouterLink>
    </CutOffNote>
    <EventItem v-for="event in wanted(one)" :key="event.place" :event="event" :at="one">
      <RouterLink class="mono" :to="link(`transaction/${one.hash}`)">{{ short(one.hash) }}</RouterLink>{{ ' '
      }}<span class="faint">{{ timeWithZone(one.time_ms) }}</span>
      <template #below><ProposedCalls :to="address" :source="event" :at="one" /></template>
    </EventItem>
  </template>
  <p v-if="pages.query.value?.items.length === 0" class="faint">
    {{
      pages.query.value.older
        ? t('No events in this block range. Try older blocks.', '当前区块范围内没有事件，请查看更早的区块。')
        : t('No data.', '暂无数据。')
    }}
  </p>
  <PageTurner :pages="pages" />
</template>
