<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { ref } from 'vue';
import { RouterLink } from 'vue-router';
import { call } from '../api/client';
import { consoleCommand, request } from '../api/equivalents';
import { useQuery } from '../api/query';
import ErrorNote from '../components/ErrorNote.vue';
import PartTurner from '../components/PartTurner.vue';
import SameAs from '../components/SameAs.vue';
import AccessTable from '../fabric/AccessTable.vue';
import BytesText from '../fabric/BytesText.vue';
import { blockLink, channelLink } from '../fabric/links';
import type { TransactionDetails } from '../fabric/types';
import { causeOf } from '../fabric/words';
import { count, timeWithZone, visible } from '../text/format';
import { t } from '../text/language';

const props = defineProps<{ channel: string; block: string; index: string }>();
const METHOD = 'channel-transaction',
  PAGE_SIZE = 50;
const first = ref(0);
const given = () => ({
  channel: props.channel,
  block: props.block,
  index: props.index,
  first: first.value || undefined,
  count: PAGE_SIZE,
});
const tx = useQuery(() => call<TransactionDetails>(METHOD, given()), [], { on: [first] });
</script>

<template>
  <div class="stack">
    <ErrorNote :error="tx.error" />
    <template v-if="tx.value">
      <section class="panel">
        <dl class="facts">
          <dt>{{ t('Transaction ID', '交易 ID') }}</dt>
          <dd class="mono">{{ visible(tx.value.id) || '–' }}</dd>
          <dt>{{ t('Status', '状态') }}</dt>
          <dd v-if="tx.value.code === 'VALID'">
            <span class="tag good">{{ t('valid', '有效') }}</span>
          </dd>
          <dd v-else>
            <span class="tag error">{{ t('invalid', '无效') }}</span> {{ causeOf(tx.value.code) }}
            <p class="faint">
              <code>{{ tx.value.code }}</code> {{ visible(tx.value.reason) }}
            </p>
          </dd>
          <dt>{{ t('Channel', '通道') }}</dt>
          <dd>
            <RouterLink :to="channelLink(channel)">{{ visible(channel) }}</RouterLink>
          </dd>
          <dt>{{ t('Block', '区块') }}</dt>
          <dd>
            <RouterLink :to="blockLink(channel, tx.value.block)">#{{ count(tx.value.block) }}</RouterLink>
          </dd>
          <dt>{{ t('Client time', '客户端时间') }}</dt>
          <dd>{{ tx.value.time_ms ? timeWithZone(tx.value.time_ms) : '–' }}</dd>
          <dt>{{ t('Call', '调用') }}</dt>
          <dd v-if="tx.value.type === 'CONFIG'">{{ t('configuration', '通道配置') }}</dd>
          <dd v-else>
            {{ visible(tx.value.chaincode) }} <code>{{ visible(tx.value.function) }}</code>
          </dd>
          <dt>{{ t('Creator', '创建者') }}</dt>
          <dd>{{ visible(tx.value.creator) || '–' }}</dd>
          <template v-if="tx.value.endorsers.length">
            <dt>{{ t('Endorsers', '背书者') }}</dt>
            <dd>
              <p v-for="(endorser, i) in tx.value.endorsers" :key="i">{{ visible(endorser) }}</p>
            </dd>
          </template>
          <template v-if="tx.value.event && tx.value.event_payload">
            <dt>{{ t('Event', '事件') }}</dt>
            <dd>{{ visible(tx.value.event) }}</dd>
            <dt>{{ t('Event payload', '事件内容') }}</dt>
            <dd><BytesText :of="tx.value.event_payload" /></dd>
          </template>
        </dl>
        <SameAs :command="consoleCommand(METHOD, given())" :request="request(METHOD, given())" />
      </section>
      <section v-if="tx.value.type !== 'CONFIG'" class="panel">
        <h2>{{ t('Read and write set', '读写集') }}</h2>
        <p v-if="tx.value.code !== 'VALID'" class="note warning">
          {{ t('The transaction is invalid, so its writes were not applied.', '该交易无效，其写入未生效。') }}
        </p>
        <p v-if="tx.value.total === 0" class="faint">
          {{ t('The set is empty or cannot be decoded.', '读写集为空或无法解码。') }}
        </p>
        <AccessTable v-for="(scope, i) in tx.value.scopes" :key="i" :channel="channel" :scope="scope" />
        <PartTurner v-model="first" :total="tx.value.total" :size="PAGE_SIZE" />
      </section>
    </template>
  </div>
</template>
