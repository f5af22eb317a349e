<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed } from 'vue';
import { RouterLink, useRoute } from 'vue-router';
import { call } from '../api/client';
import { consoleCommand, request } from '../api/equivalents';
import { offers } from '../api/node';
import { useQuery } from '../api/query';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import SameAs from '../components/SameAs.vue';
import ChannelApprovals from '../fabric/ChannelApprovals.vue';
import ChannelBlocks from '../fabric/ChannelBlocks.vue';
import ChannelTransactions from '../fabric/ChannelTransactions.vue';
import type { Channel } from '../fabric/types';
import { ordererWord, orderingInWords } from '../fabric/words';
import { count, cut, visible } from '../text/format';
import { t } from '../text/language';

const route = useRoute();
const channels = useQuery(
  async () => (offers('channels') ? call<Channel[]>('channels') : []),
  [() => offers('channels')],
  { everyMs: 2_000 },
);
const chosen = computed(() =>
  channels.value?.find(one => (route.query.channel ? one.channel === route.query.channel : one.peer)),
);
const name = computed(() => visible(chosen.value?.channel ?? String(route.query.channel ?? '')));
</script>

<template>
  <p v-if="!offers('channels')" class="note">
    {{
      t(
        'This node is not a Hyperledger Fabric peer or orderer.',
        '本节点不是 Hyperledger Fabric 的 Peer 节点或排序节点。',
      )
    }}
  </p>
  <div v-else class="stack">
    <section class="panel">
      <h2>{{ t('Fabric channels on this node', '本节点的 Fabric 通道') }}</h2>
      <ErrorNote :error="channels.error" />
      <DataTable
        :label="t('Channels', '通道')"
        :count="channels.value?.length"
        :empty="t('No channels. Create one with hanse channel new.', '暂无通道，可用 hanse channel new 创建。')"
        :heads="[
          t('Channel', '通道'),
          t('Height', '区块高度'),
          t('Ordering service', '排序服务'),
          t('Organisations', '组织'),
          t('This node', '本节点'),
        ]">
        <tr v-for="one in channels.value" :key="one.channel" :data-channel="one.channel">
          <td>
            <RouterLink :to="{ query: { channel: one.channel } }" :aria-current="one === chosen">{{
              visible(one.channel)
            }}</RouterLink>
          </td>
          <td>{{ count((one.peer ?? one.orderer)?.blocks) }}</td>
          <td class="wraps">{{ one.ordering && orderingInWords(one.ordering) }}</td>
          <td class="wraps">{{ visible(one.peer?.organisations.join(', ') ?? '–') }}</td>
          <td class="row">
            <span v-if="one.peer" class="tag">{{ t('peer', 'Peer 节点') }}</span>
            <span v-if="one.orderer" class="tag" :class="one.orderer.status === 'active' ? 'good' : 'warning'">
              {{ ordererWord(one.orderer.relation) }} · {{ ordererWord(one.orderer.status) }}
            </span>
          </td>
        </tr>
      </DataTable>
      <template v-for="one in channels.value" :key="one.channel">
        <p v-for="(problem, i) in one.problems" :key="i" class="note warning">
          {{ visible(`${one.channel}, ${problem}`) }}
        </p>
      </template>
      <SameAs :command="consoleCommand('channels', {})" :request="request('channels', {})" />
    </section>
    <template v-if="chosen?.peer">
      <section class="panel">
        <h2>{{ t(`Chaincodes on ${name}`, `${name} 的链码`) }}</h2>
        <DataTable
          :label="t('Chaincodes', '链码')"
          :count="chosen.peer.chaincodes.length"
          :empty="
            t('No chaincodes. Deploy one with hanse chaincode deploy.', '暂无链码，可用 hanse chaincode deploy 部署。')
          "
          :heads="[
            t('Name', '名称'),
            t('Version', '版本'),
            t('Sequence', '序号'),
            t('Endorsement policy', '背书策略'),
            t('Private data collections', '私有数据集合'),
            t('On this peer', '本节点状态'),
          ]">
          <tr v-for="one in chosen.peer.chaincodes" :key="one.name" :data-chaincode="one.name">
            <td>{{ cut(visible(one.name), 60) }}</td>
            <td>{{ cut(visible(one.version), 40) }}</td>
            <td>{{ count(one.sequence) }}</td>
            <td class="wraps mono">{{ visible(one.policy) }}</td>
            <td class="wraps">
              <p v-for="(collection, i) in one.collections" :key="i">{{ visible(collection) }}</p>
            </td>
            <td>
              <span class="tag" :class="one.runs ? 'good' : 'warning'" :title="visible(one.package ?? '')">
                {{
                  one.runs
                    ? t('available', '可用')
                    : one.package
                      ? t('not available', '不可用')
                      : t('no package approved', '未批准链码包')
                }}
              </span>
            </td>
          </tr>
        </DataTable>
      </section>
      <ChannelApprovals :key="`approvals ${chosen.channel}`" :channel="chosen.channel" :blocks="chosen.peer.blocks" />
      <section class="panel">
        <h2>{{ t(`Peers on ${name}`, `${name} 的 Peer 节点`) }}</h2>
        <DataTable
          :label="t('Peers', 'Peer 节点')"
          :count="chosen.peer.peers.length"
          :heads="[t('Organisation', '组织'), t('Address', '地址'), t('Height', '区块高度'), t('Chaincodes', '链码')]">
          <tr v-for="(one, i) in chosen.peer.peers" :key="i">
            <td>
              {{ visible(one.organisation) }} <span v-if="i === 0" class="tag">{{ t('this node', '本节点') }}</span>
            </td>
            <td class="mono">{{ cut(visible(one.address), 80) }}</td>
            <td>{{ count(one.blocks) }}</td>
            <td class="wraps">{{ cut(visible(one.chaincodes.join(', ')), 1_000) }}</td>
          </tr>
        </DataTable>
      </section>
      <section v-if="chosen.peer.contended_keys.length > 0" class="panel">
        <h2>{{ t(`Most contended keys on ${name}`, `${name} 上冲突最多的键`) }}</h2>
        <p class="note">{{ t('The counts halve every minute.', '计数每分钟减半。') }}</p>
        <DataTable
          :label="t('Contended keys', '冲突的键')"
          :count="chosen.peer.contended_keys.length"
          :heads="[t('Key', '键'), t('Proposals that waited', '等待的提案'), t('Invalid transactions', '无效交易')]">
          <tr v-for="one in chosen.peer.contended_keys" :key="one.key">
            <td class="wraps mono">{{ visible(one.key) }}</td>
            <td>{{ count(one.waited) }}</td>
            <td>{{ count(one.invalid) }}</td>
          </tr>
        </DataTable>
      </section>
      <ChannelBlocks :key="`blocks ${chosen.channel}`" :channel="chosen.channel" :blocks="chosen.peer.blocks" />
      <ChannelTransactions :key="chosen.channel" :channel="chosen.channel" :blocks="chosen.peer.blocks" />
    </template>
    <p v-else-if="channels.value && name" class="note">
      {{
        t(
          `This node is not a peer on ${name}. Chaincodes and validation results are available only on peers.`,
          `本节点不是 ${name} 的 Peer 节点。链码和交易验证结果仅可在 Peer 节点上查看。`,
        )
      }}
    </p>
  </div>
</template>
