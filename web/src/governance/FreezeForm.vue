<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// What one governor can do to an account without waiting for a vote.
import { ref } from 'vue';
import { ACCOUNTS, known } from '../abi/contracts';
import { parseAddress } from '../abi/values';
import SendButton from '../components/SendButton.vue';
import TextField from '../components/TextField.vue';
import { builtInOrder, type Order } from '../keys/send';
import { count } from '../text/format';
import { t } from '../text/language';
import { hasExecutionV2 } from './changes';
import { isTimed, VOTING_BLOCKS } from './committee';

const address = ref('');
const period = (): string =>
  isTimed() ? t('7 days', '7 天') : t(`${count(VOTING_BLOCKS)} blocks`, `${count(VOTING_BLOCKS)} 个区块`);

const order = (isFrozen: boolean): Order =>
  builtInOrder(ACCOUNTS, known('setAccountStatus'), [parseAddress(address.value), BigInt(isFrozen)]);
</script>

<template>
  <p class="faint">
    {{
      t(
        `One governor can freeze an account for up to ${period()}, and unfreeze it. Freezing is also a vote to keep it frozen; once that vote passes, unfreezing needs a vote too.`,
        `单个委员可以冻结账户（最长 ${period()}），也可以解冻。冻结同时视为赞成长期冻结；该提案通过后，解冻也须投票。`,
      )
    }}
    {{
      hasExecutionV2()
        ? t(
            'Unfreezing retracts your own votes to freeze or abolish the account.',
            '解冻会撤回您赞成冻结或废止该账户的投票。',
          )
        : t('Unfreezing does not retract your vote to freeze.', '解冻不会撤回您赞成冻结的投票。')
    }}
  </p>
  <TextField v-model="address" :label="t('Address', '地址')" hint="0x…" />
  <SendButton
    v-for="isFrozen in [true, false]"
    :key="String(isFrozen)"
    v-slot="{ transaction }"
    is-plain
    :button="isFrozen ? t('Freeze', '冻结') : t('Unfreeze', '解冻')"
    :order="() => order(isFrozen)">
    <p v-if="BigInt(transaction.output) === 1n" class="note warning">
      {{
        t(
          'Your vote is recorded. The account status will not change until the proposal passes.',
          '投票已记录，提案通过后账户状态才会变更。',
        )
      }}
    </p>
  </SendButton>
</template>
