<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { RouterLink } from 'vue-router';
import { call } from '../api/client';
import { consoleCommand, request } from '../api/equivalents';
import { useQuery } from '../api/query';
import ErrorNote from '../components/ErrorNote.vue';
import SameAs from '../components/SameAs.vue';
import ChannelTransactions from '../fabric/ChannelTransactions.vue';
import { blockLink, channelLink } from '../fabric/links';
import type { ChannelBlock } from '../fabric/types';
import { bytes, count, visible } from '../text/format';
import { t } from '../text/language';

const props = defineProps<{ channel: string; number: string }>();
const METHOD = 'channel-block';
const given = () => ({ channel: props.channel, number: props.number });
const block = useQuery(() => call<ChannelBlock>(METHOD, given()));
</script>

<template>
  <div class="stack">
    <ErrorNote :error="block.error" />
    <template v-if="block.value">
      <section class="panel">
        <div class="row">
          <h2>#{{ count(block.value.number) }}</h2>
          <RouterLink
            v-if="block.value.number > block.value.first_block"
            :to="blockLink(channel, block.value.number - 1)">
            {{ t('Previous', '上一块') }}
          </RouterLink>
          <RouterLink
            v-if="block.value.number + 1 < block.value.height"
            :to="blockLink(channel, block.value.number + 1)">
            {{ t('Next', '下一块') }}
          </RouterLink>
        </div>
        <dl class="facts">
          <dt>{{ t('Channel', '通道') }}</dt>
          <dd>
            <RouterLink :to="channelLink(channel)">{{ visible(channel) }}</RouterLink>
          </dd>
          <dt>{{ t('Hash', '哈希') }}</dt>
          <dd class="mono">{{ block.value.hash }}</dd>
          <dt>{{ t('Previous hash', '前一区块哈希') }}</dt>
          <dd class="mono">{{ block.value.previous_hash || '–' }}</dd>
          <dt>{{ t('Data hash', '数据哈希') }}</dt>
          <dd class="mono">{{ block.value.data_hash }}</dd>
          <dt>{{ t('Commit hash', '提交哈希') }}</dt>
          <dd class="mono">{{ block.value.commit_hash || '–' }}</dd>
          <dt>{{ t('Size', '大小') }}</dt>
          <dd>{{ bytes(block.value.bytes) }}</dd>
          <dt>{{ t('Transactions', '交易数') }}</dt>
          <dd>{{ count(block.value.transactions) }}</dd>
        </dl>
        <SameAs :command="consoleCommand(METHOD, given())" :request="request(METHOD, given())" />
      </section>
      <ChannelTransactions :channel="channel" :blocks="block.value.height" :block="block.value.number" />
    </template>
  </div>
</template>
