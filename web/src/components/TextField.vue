<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { NInput } from '../ui';

withDefaults(
  defineProps<{ label: string; hint?: string; type?: 'text' | 'password' | 'textarea'; autocomplete?: string }>(),
  { hint: '', type: 'text', autocomplete: 'off' },
);
const text = defineModel<string>({ required: true });
</script>

<template>
  <label class="field">
    <span>{{ label }}</span>
    <NInput
      v-model:value="text"
      :type="type"
      :placeholder="hint"
      :autosize="type === 'textarea' && { minRows: 1, maxRows: 8 }"
      :input-props="{ 'aria-label': label, autocomplete, 'spellcheck': false }" />
  </label>
</template>
