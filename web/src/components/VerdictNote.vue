<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// Shows the outcome of a check in the colour of its verdict, with what the check left out.
import type { Verdict } from '../api/types';
import { colourOf } from '../api/verdict';
import { visible } from '../text/format';
import { t } from '../text/language';

defineProps<{ of: Partial<Verdict> }>();
</script>

<template>
  <div class="note" :class="colourOf(of)" role="status" :data-verdict="of.verdict">
    <slot />
    <p v-for="what in of.unchecked" :key="what">{{ t('Not checked:', '未检查：') }} {{ visible(what) }}</p>
  </div>
</template>
