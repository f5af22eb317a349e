<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// The calls inside a call, each with its result and its own inner calls.
import { textIn } from '../abi/values';
import AddressLink from '../components/AddressLink.vue';
import { coinAmount, cut, visible } from '../text/format';
import { t } from '../text/language';
import CallValues from './CallValues.vue';
import { missesContract, type Outcome, type Step } from './explain';

defineProps<{ of: Step }>();

const OUTCOMES: Record<Outcome | 'no-code', [string, string, string]> = {
  succeeded: ['good', 'succeeded', '成功'],
  failed: ['error', 'failed', '失败'],
  'no-code': ['warning', 'no contract', '无合约'],
  undone: ['warning', 'rolled back', '已回滚'],
  skipped: ['warning', 'not executed', '未执行'],
  unknown: ['warning', 'result unknown', '结果未知'],
  proposed: ['', 'proposed', '提议'],
};
const resultOf = (step: Step): keyof typeof OUTCOMES =>
  step.outcome === 'succeeded' && missesContract(step) ? 'no-code' : step.outcome;
</script>

<template>
  <div v-for="(step, i) in of.steps" :key="i" class="stack step" :data-outcome="resultOf(step)">
    <p class="wraps" data-step>
      <span class="tag" :class="OUTCOMES[resultOf(step)][0]">{{
        t(OUTCOMES[resultOf(step)][1], OUTCOMES[resultOf(step)][2])
      }}</span>{{ ' ' }} <AddressLink :address="step.from" />{{ ' ' }}
      <template v-if="step.data === '0x'">
        {{ t('sends', '发送') }} <strong>{{ coinAmount(step.value) }}</strong> {{ t('to', '给') }}
        <AddressLink :address="step.to" is-whole />
      </template>
      <template v-else>
        {{ t('calls', '调用') }}
        <strong>{{ cut(visible(step.decoded?.entry.name ?? step.data.slice(0, 10)), 60) }}</strong>{{
          t(' on ', '，目标为 ')
        }}<AddressLink :address="step.to" is-whole />
        <template v-if="step.value"
          >{{ t(' with ', '，附带 ') }}<strong>{{ coinAmount(step.value) }}</strong></template
        >
      </template>
    </p>
    <p v-if="step.self !== step.to" class="faint">
      <span class="tag warning">delegatecall</span>
      {{ t('This code runs with full control of the calling account.', '该代码运行时可完全控制发起调用的账户。') }}
    </p>
    <p v-if="missesContract(step)" class="note warning">
      {{
        t(
          'This address has no code, so the call runs no function and moves no tokens.',
          '该地址没有代码，因此该调用不会执行任何函数，也不会转移代币。',
        )
      }}
    </p>
    <p v-if="step.reason" class="bad wraps">{{ cut(visible(step.reason), 2_000) }}</p>
    <details v-if="step.decoded && step.steps?.length">
      <summary class="faint">{{ t('Arguments', '参数') }}</summary>
      <CallValues :token="step.to" :call="step.decoded" />
    </details>
    <CallValues v-else-if="step.decoded" :token="step.to" :call="step.decoded" />
    <template v-else-if="step.data !== '0x'">
      <p v-if="textIn(step.data)" class="wraps">{{ textIn(step.data) }}</p>
      <pre tabindex="0">{{ cut(step.data, 4_098) }}</pre>
    </template>
    <InnerCalls :of="step" />
  </div>
  <p v-if="of.isIncomplete" class="note warning" data-incomplete>
    {{
      t(
        'Some inner calls are not shown, because they are malformed, too large or too many.',
        '部分内部调用因格式错误、数据过大或数量过多而未显示。',
      )
    }}
  </p>
</template>

<style scoped>
.step {
  gap: 6px;
  padding-left: 12px;
  border-left: 2px solid var(--line);
}
</style>
