<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed } from 'vue';
import { RouterLink } from 'vue-router';
import { taskLink } from '../administration/tasks';
import { head, link, may } from '../api/node';
import { useQuery } from '../api/query';
import AddressLink from '../components/AddressLink.vue';
import ErrorNote from '../components/ErrorNote.vue';
import SendButton from '../components/SendButton.vue';
import { account } from '../keys/accounts';
import { count, cut, timeWithZone, visible } from '../text/format';
import { t } from '../text/language';
import { word } from '../text/words';
import { effectOf, newGroupIn, type Effect } from './changes';
import { committeeOrder, stateAfterAgreeing, voteOrder, type Committee, type Proposal } from './committee';
import { outlookWith } from './quorum';

const props = defineProps<{ proposal: Proposal; committee: Committee }>();
const isOpen = computed(() => props.proposal.state === 'open');
const weightOf = (governors: Iterable<string>): number =>
  [...governors].reduce((sum, one) => sum + (props.committee.weights.get(one) ?? 0), 0);
const missing = computed(() =>
  [...props.committee.weights.keys()].filter(
    one => ![...props.proposal.agree, ...props.proposal.against].includes(one),
  ),
);
const newGroup = computed(() => newGroupIn(props.proposal.changes));
const effects = computed((): Effect[] =>
  newGroup.value
    ? [newGroup.value]
    : props.proposal.changes.map((change, i) => ({
        ...effectOf(change, props.committee),
        ...(isOpen.value ? {} : { now: props.proposal.replaced[i], members: undefined }),
      })),
);
const outlooks = useQuery(
  () => Promise.all(effects.value.map(one => one.members && outlookWith(one.members))),
  [() => JSON.stringify(effects.value)],
);
const after = useQuery(
  async () =>
    isOpen.value && account.value ? stateAfterAgreeing(props.proposal.id, account.value.address) : undefined,
  [() => account.value?.address],
  { on: [head] },
);
</script>

<template>
  <article class="stack item" :data-proposal="proposal.id" :data-state="proposal.state">
    <div class="row">
      <h3>{{ t('Proposal', '提案') }} {{ proposal.id }}</h3>
      <span class="tag" :class="{ warning: isOpen, good: proposal.state === 'passed' }">{{
        word(proposal.state)
      }}</span>
      <span class="faint">{{ t('proposed by', '发起人') }} <AddressLink :address="proposal.proposer" /></span>
      <span v-if="isOpen && proposal.expiresMs" class="faint"
        >{{ t('open until', '截止时间') }} {{ timeWithZone(proposal.expiresMs) }}</span
      >
      <span v-else-if="isOpen" class="faint"
        >{{ t('open until block', '截止块高') }} {{ count(proposal.deadline) }}</span
      >
    </div>
    <template v-for="(effect, i) in effects" :key="i">
      <p class="wraps" data-effect>
        {{ cut(visible(effect.what), 200) }}:
        <template v-if="effect.now"> {{ cut(visible(effect.now), 200) }} → </template>
        <strong>{{ cut(visible(effect.then), 200) }}</strong>
      </p>
      <p v-if="isOpen && effect.warning" class="note warning">{{ effect.warning }}</p>
      <p v-if="outlooks.value?.[i]" class="note" :class="outlooks.value[i].level">
        {{ t('After this change:', '变更后：') }} {{ outlooks.value[i].text }}
      </p>
    </template>
    <progress
      v-if="isOpen"
      :value="weightOf(proposal.agree)"
      :max="weightOf(committee.weights.keys())"
      :aria-label="t('Weight in favour', '赞成票权重')" />
    <dl class="facts">
      <template
        v-for="[name, governors] in [
          [t('For', '同意'), proposal.agree],
          [t('Against', '反对'), proposal.against],
          [t('Not voted', '未投票'), isOpen ? missing : []],
        ] as const"
        :key="name">
        <template v-if="governors.length">
          <dt>{{ name }}</dt>
          <dd class="row">
            <AddressLink v-for="one in governors" :key="one" :address="one" />
          </dd>
        </template>
      </template>
    </dl>
    <template v-if="isOpen">
      <template v-if="after.value">
        <p class="note">
          {{
            after.value === 'passed'
              ? t('Your approval will pass this proposal and apply the change.', '如果您同意，提案即通过并生效。')
              : t('This proposal will need more votes after yours.', '如果您同意，仍需等待其他委员投票。')
          }}
        </p>
        <SendButton :button="t('Approve', '同意')" :order="() => voteOrder(proposal.id, true)" />
        <SendButton is-plain :button="t('Reject', '反对')" :order="() => voteOrder(proposal.id, false)" />
      </template>
      <ErrorNote v-else-if="after.error" :error="after.error" />
      <p v-else-if="account" class="faint">
        {{
          t('The selected account has already voted or is not eligible to vote.', '当前签名账户已投票，或没有投票权。')
        }}
      </p>
      <RouterLink v-else :to="link('keys')">{{
        t('Import a governor key to vote', '导入治理委员私钥后投票')
      }}</RouterLink>
      <RouterLink
        v-if="!after.value && may('admin')"
        :to="taskLink('proposal-vote', { proposal: String(proposal.id) })">
        {{ t('Vote with the organisation’s keys on the node', '使用节点上的机构密钥投票') }}
      </RouterLink>
      <SendButton
        v-if="account?.address === proposal.proposer"
        is-plain
        :button="t('Withdraw', '撤回')"
        :order="() => committeeOrder('revokeProposal', [BigInt(proposal.id)], 'withdraw', [String(proposal.id)])" />
    </template>
  </article>
</template>
