<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { isTruncated } from '../abi/coding';
import { decodeEventAt } from '../abi/history';
import { useQuery } from '../api/query';
import type { LogEntry } from '../api/types';
import type { Moment } from '../calls/trace';
import { bytes, visible } from '../text/format';
import { t } from '../text/language';
import AddressLink from './AddressLink.vue';
import GuessNote from './GuessNote.vue';
import ValueList from './ValueList.vue';

const props = defineProps<{ event: LogEntry; at?: Moment }>();
const decoded = useQuery(async () => (await decodeEventAt(props.event, props.at)) ?? null);
</script>

<template>
  <div v-if="decoded.value !== undefined" class="stack item" data-event>
    <p class="row wraps">
      <strong> {{ decoded.value ? visible(decoded.value.entry.name) : t('Not decoded', '未解码') }} </strong>{{ ' '
      }}<AddressLink :address="event.address" /> <slot />
    </p>
    <template v-if="decoded.value">
      <ValueList :values="decoded.value.values" />
      <GuessNote :entry="decoded.value.entry" />
    </template>
    <template v-else>
      <pre tabindex="0">{{ [...event.topics, event.data].join('\n') }}</pre>
      <p v-if="isTruncated(event)" class="faint">
        {{ t('Truncated. Full size:', '内容已截断，完整大小：') }} {{ bytes(event.data_size) }}
      </p>
    </template>
    <slot name="below" />
  </div>
</template>
