<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { t } from '../text/language';
import { suffixOf } from './amounts';
import type { Unit } from './metadata';

defineProps<{ unit: Unit }>();
</script>

<template>
  <p class="faint wraps">
    {{
      t(
        `Enter an amount such as “12 ${suffixOf(unit)}”. A plain number is in base units (1 token = 10^${unit.decimals} base units).`,
        `请输入金额，如“12 ${suffixOf(unit)}”。纯数字按最小单位计，1 个代币等于 10^${unit.decimals} 个最小单位。`,
      )
    }}
  </p>
</template>
