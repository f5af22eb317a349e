<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { ref } from 'vue';
import { command, folder } from '../api/equivalents';
import { head, status } from '../api/node';
import { useQuery } from '../api/query';
import AddressLink from '../components/AddressLink.vue';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import PartTurner from '../components/PartTurner.vue';
import {
  cachedProposal,
  PROPOSALS_SEARCHED_MAX,
  readCommittee,
  readOpenProposals,
  type Proposal,
} from '../governance/committee';
import FreezeForm from '../governance/FreezeForm.vue';
import ProposalCard from '../governance/ProposalCard.vue';
import ProposalForm from '../governance/ProposalForm.vue';
import { t } from '../text/language';

const SIZE = 20,
  first = ref(0),
  closed = new Map<number, Proposal>();

// Every page starts with the open proposals. On an idle chain, they expire without a new block.
const found = useQuery(
  async () => {
    if (!status.value!.is_governed) return undefined;
    const { total, open, isComplete } = await readOpenProposals(closed);
    const ids = Array.from({ length: Math.min(SIZE, total - first.value) }, (_, i) => total - first.value - i);
    const others = ids.filter(id => !open.some(one => one.id === id)).map(id => cachedProposal(id, closed));
    return {
      total,
      isComplete,
      proposals: [...open, ...(await Promise.all(others))],
      committee: await readCommittee(),
    };
  },
  [],
  { on: [head, first], everyMs: 3_000 },
);
</script>

<template>
  <div class="stack">
    <section v-if="!status!.is_governed" class="panel">
      <p>
        {{
          t(
            'This group has no governance committee, so any account that can send transactions can change its members and settings. Sealer operators can create a committee with:',
            '该群组没有治理委员会：任何能发送交易的账户都可以修改成员和配置。共识节点的所有者可以创建委员会：',
          )
        }}
      </p>
      <pre tabindex="0">{{ command('committee', 'new', folder()) }}</pre>
    </section>
    <ErrorNote :error="found.error" />
    <div v-if="found.value" class="columns">
      <section class="panel">
        <h2>{{ t('Proposals', '提案') }}</h2>
        <p v-if="!found.value.isComplete" class="note warning" data-cut-off>
          {{
            t(
              `The open proposals among the newest ${PROPOSALS_SEARCHED_MAX} come first. Later pages may have older open ones.`,
              `最新 ${PROPOSALS_SEARCHED_MAX} 个提案中待表决的排在最前，后续页面可能还有更早的待表决提案。`,
            )
          }}
        </p>
        <ProposalCard
          v-for="proposal in found.value.proposals"
          :key="proposal.id"
          :proposal="proposal"
          :committee="found.value.committee" />
        <p v-if="!found.value.total" class="faint">{{ t('No proposals yet.', '暂无提案。') }}</p>
        <PartTurner v-model="first" :total="found.value.total" :size="SIZE" />
      </section>
      <div class="stack">
        <section class="panel">
          <h2>{{ t('New proposal', '发起提案') }}</h2>
          <ProposalForm />
        </section>
        <section class="panel">
          <h2>{{ t('Emergency account freeze', '紧急冻结账户') }}</h2>
          <FreezeForm />
        </section>
        <section class="panel">
          <h2>{{ t('Committee', '治理委员会') }}</h2>
          <p class="faint">
            {{
              t(
                `A proposal needs ${found.value.committee.voted}% of the total weight to vote and ${found.value.committee.agreed}% to approve. Changing members or governors and minting coins need two thirds.`,
                `须有 ${found.value.committee.voted}% 的权重参与、${found.value.committee.agreed}% 同意；变更节点、委员或增发须三分之二同意。`,
              )
            }}
          </p>
          <DataTable
            :label="t('Governors', '治理委员')"
            :count="found.value.committee.weights.size"
            :heads="[t('Governor', '治理委员'), t('Weight', '权重')]">
            <tr v-for="[address, weight] in found.value.committee.weights" :key="address">
              <td><AddressLink :address="address" is-whole /></td>
              <td>{{ weight }}</td>
            </tr>
          </DataTable>
        </section>
      </div>
    </div>
  </div>
</template>
