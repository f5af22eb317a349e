<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import type { Shown } from '../abi/coding';
import { cut, visible } from '../text/format';
import AddressLink from './AddressLink.vue';

defineProps<{ values: Shown[] }>();
</script>

<template>
  <dl v-if="values.length" class="facts">
    <template v-for="(one, i) in values" :key="i">
      <dt>
        {{ one.name === String(i) ? `[${i}]` : cut(visible(one.name), 60) }} <code>{{ cut(one.type, 60) }}</code>
      </dt>
      <dd v-if="one.type === 'address'"><AddressLink :address="one.text" is-whole /></dd>
      <dd v-else>
        <span class="mono value">{{ one.text }}</span>{{ ' '
        }}<strong v-if="one.note" data-note
          ><bdi>{{ one.note }}</bdi></strong
        >
      </dd>
    </template>
  </dl>
</template>

<style scoped>
.value {
  white-space: pre-wrap;
}
</style>
