<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { RouterLink } from 'vue-router';
import { may } from '../api/node';
import { titleOf } from './catalogue';
import { taskLink } from './tasks';

defineProps<{ tasks: string[] }>();
</script>

<template>
  <p v-if="may('admin')" class="row">
    <RouterLink v-for="task in tasks" :key="task" :to="taskLink(task)">{{ titleOf(task) }}</RouterLink>
  </p>
</template>

<style scoped>
p {
  column-gap: 20px;
}
</style>
