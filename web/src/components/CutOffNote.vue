<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// Says that a list shows only some of its items. The slot says where the others are.
import { count } from '../text/format';
import { t } from '../text/language';

/** Without a `total`, the list is known to be full, so there may be more. */
defineProps<{ shown: number; total?: number }>();
</script>

<template>
  <p v-if="total === undefined || total > shown" class="note warning" data-cut-off>
    {{
      total === undefined
        ? t(`Only ${count(shown)} are shown, and there may be more.`, `仅显示 ${count(shown)} 项，可能还有更多。`)
        : t(`Only ${count(shown)} of ${count(total)} are shown.`, `共 ${count(total)} 项，仅显示 ${count(shown)} 项。`)
    }}
    <slot />
  </p>
</template>
