<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { decodeEvent, isTruncated } from '../abi/coding';
import { abiOf } from '../abi/contracts';
import { useQuery } from '../api/query';
import type { LogEntry } from '../api/types';
import { bytes, visible } from '../text/format';
import { t } from '../text/language';
import AddressLink from './AddressLink.vue';
import ValueList from './ValueList.vue';

const props = defineProps<{ event: LogEntry }>();
const decoded = useQuery(async () => decodeEvent(await abiOf(props.event.address), props.event) ?? null);
</script>

<template>
  <div v-if="decoded.value !== undefined" class="stack item" data-event>
    <p class="row wraps">
      <strong> {{ decoded.value ? visible(decoded.value.entry.name) : t('Not decoded', '未解码') }} </strong>{{ ' '
      }}<AddressLink :address="event.address" /> <slot />
    </p>
    <ValueList v-if="decoded.value" :values="decoded.value.values" />
    <template v-else>
      <pre tabindex="0">{{ [...event.topics, event.data].join('\n') }}</pre>
      <p v-if="isTruncated(event)" class="faint">
        {{ t('Truncated. Full size:', '内容已截断，完整大小：') }} {{ bytes(event.data_size) }}
      </p>
    </template>
  </div>
</template>
