<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import type { Entry } from '../abi/coding';
import { t } from '../text/language';

defineProps<{ entry: Entry }>();
</script>

<template>
  <p v-if="entry.isGuess" class="faint" data-guess>
    {{
      t(
        'Matched by signature only. The code that ran may name these values differently.',
        '仅按签名匹配，实际运行的代码中这些值的名称可能不同。',
      )
    }}
  </p>
</template>
