<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { word } from '../text/words';

/** A choice is one of the node's words, or a value and what is shown for it. */
defineProps<{ label: string; choices: (string | string[])[] }>();
const chosen = defineModel<string>({ required: true });
</script>

<template>
  <label class="field">
    <span>{{ label }}</span>
    <select v-model="chosen" :aria-label="label">
      <option
        v-for="[value, shown] in choices.map(one => (typeof one === 'string' ? [one, word(one)] : one))"
        :key="value"
        :value="value">
        {{ shown }}
      </option>
    </select>
  </label>
</template>
