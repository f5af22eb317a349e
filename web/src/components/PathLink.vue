<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { RouterLink } from 'vue-router';
import { link } from '../api/node';

defineProps<{ path: string }>();
</script>

<template>
  <RouterLink class="mono" :to="{ path: link('files'), query: { path } }" data-path>{{ path }}</RouterLink>
</template>
