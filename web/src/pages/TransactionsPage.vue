<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import TransactionList from '../components/TransactionList.vue';
</script>

<template>
  <section class="panel"><TransactionList /></section>
</template>
