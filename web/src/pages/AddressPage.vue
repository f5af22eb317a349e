<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue';
import { RouterLink, useRoute, useRouter } from 'vue-router';
import { withKind } from '../abi/coding';
import { ACCOUNTS, forgetAbis, read, readContract } from '../abi/contracts';
import { parseAddress, valueOf } from '../abi/values';
import { command } from '../api/equivalents';
import { callGroup, checksummed, group, head, indexProgress, labels, link, may, readLabels, status } from '../api/node';
import { useQuery } from '../api/query';
import AddressLink from '../components/AddressLink.vue';
import ApiForm from '../components/ApiForm.vue';
import ContractRules from '../components/ContractRules.vue';
import CopyButton from '../components/CopyButton.vue';
import ErrorNote from '../components/ErrorNote.vue';
import EventList from '../components/EventList.vue';
import LoadingRows from '../components/LoadingRows.vue';
import MethodList from '../components/MethodList.vue';
import PathLink from '../components/PathLink.vue';
import SendButton from '../components/SendButton.vue';
import StorageSlots from '../components/StorageSlots.vue';
import TextField from '../components/TextField.vue';
import TransactionList from '../components/TransactionList.vue';
import WasmTag from '../components/WasmTag.vue';
import { sendOptions, type Order } from '../keys/send';
import VerifiedTag from '../source/VerifiedTag.vue';
import { bytes, coins, count, short, visible } from '../text/format';
import { t } from '../text/language';
import { word } from '../text/words';
import { totalsOf } from '../tokens/balances';
import HolderList from '../tokens/HolderList.vue';
import { methodsOf } from '../tokens/methods';
import TokenBalances from '../tokens/TokenBalances.vue';
import TokenPanel from '../tokens/TokenPanel.vue';
import TransferList from '../tokens/TransferList.vue';

interface Account {
  balance: string;
  nonce: number;
  code_size: number;
  creator: string | null;
  created_by: string | null;
}

const SourceTab = defineAsyncComponent(() => import('../source/SourceTab.vue'));

const props = defineProps<{ address: string }>();
const own = props.address.toLowerCase(),
  wei = ref(''),
  route = useRoute(),
  router = useRouter();
const tab = computed({
  get: () => String(route.query.tab ?? 'transactions'),
  set: name => void router.replace({ query: { tab: name } }),
});
const account = useQuery(async () => callGroup<Account>('account', { address: parseAddress(props.address) }), [], {
  on: [head],
});
const isProxy = ref(false),
  contract = useQuery(
    async () => {
      const found = await readContract(own);
      isProxy.value = Boolean(found.implementation);
      return found;
    },
    [],
    { on: [() => isProxy.value && head.value, () => account.value?.code_size] },
  );
const standard = computed(() => token.value?.standard);
const abi = computed(() =>
  contract.value?.abi.length ? contract.value.abi : withKind(methodsOf(standard.value), contract.value?.kind ?? null),
);
useQuery(readLabels);
const token = useQuery(() => totalsOf(own), [], { on: [head, indexProgress] });
const state = useQuery(
  async () =>
    status.value!.is_governed
      ? ['normal', 'frozen', 'abolished'][
          Number((await read<[bigint]>(ACCOUNTS, 'getAccountStatus(address) returns (uint8)', own))[0])
        ]
      : undefined,
  [],
  { on: [head] },
);

// A Liquid contract has no storage slots and rejects coins.
const hasTab = (name: string): boolean => contract.value?.kind !== 'liquid' || !['storage', 'pay'].includes(name);
const tabs = computed(() =>
  [
    ['transactions', t('Transactions', '交易')],
    ['transfers', t('Token transfers', '代币转账')],
    ...(token.value ? [['holders', t('Holders', '持有者')]] : []),
    ...(token.value && token.value.standard !== 'ERC-20' ? [['inventory', t('Inventory', '藏品列表')]] : []),
    ...(account.value?.code_size || abi.value.length
      ? [
          ['methods', t('Methods', '方法')],
          ['events', t('Events', '事件')],
          ['storage', t('Storage', '存储')],
          ['abi', t('ABI and source', 'ABI 与源码')],
        ]
      : []),
    ...(account.value?.code_size && status.value!.is_governed ? [['rules', t('Permissions', '权限')]] : []),
    ['pay', t('Send coins here', '向此地址转入原生币')],
  ].filter(([name]) => hasTab(name)),
);

async function showVerified(): Promise<void> {
  forgetAbis();
  await Promise.all([contract.reload(), readLabels()]);
}

function payment(): Order {
  const value = valueOf({ name: 'wei', type: 'uint256' }, wei.value) as bigint;
  return {
    to: own,
    data: '0x',
    value,
    command: command('contract', 'send', own, '--data', '0x', ...sendOptions(value)),
  };
}
</script>

<template>
  <div class="stack">
    <ErrorNote :error="account.error || contract.error" />
    <template v-if="account.value && contract.value">
      <div class="columns even">
        <section class="panel">
          <h2>
            <span class="mono">
              {{ checksummed(own) }}
            </span>
            <CopyButton :text="checksummed(own)" />
            <bdi v-if="labels.has(own)" data-label>{{ visible(labels.get(own)!) }}</bdi>
          </h2>
          <dl class="facts">
            <dt>{{ t('Type', '类型') }}</dt>
            <dd>
              {{
                contract.value.delegate
                  ? t('account with delegated code (EIP-7702)', '已委托代码的账户（EIP-7702）')
                  : account.value.code_size
                    ? `${word('contract')}, ${bytes(account.value.code_size)}`
                    : t('account', '账户')
              }}
              <WasmTag :kind="contract.value.kind" />
              <VerifiedTag
                v-if="contract.value.kind === 'evm' && !contract.value.delegate"
                :match="contract.value.verified"
                :is-only-proxy="isProxy && !contract.value.implementationVerified" />{{ ' '
              }}<span v-if="state.value && state.value !== 'normal'" class="tag error">{{ word(state.value) }}</span>
            </dd>
            <template v-if="contract.value.path">
              <dt>{{ t('Path', '路径') }}</dt>
              <dd>
                <PathLink :path="contract.value.path" />
              </dd>
            </template>
            <dt>{{ t('Coin balance', '原生币余额') }}</dt>
            <dd data-balance>{{ coins(account.value.balance) }}</dd>
            <dt>Nonce</dt>
            <dd>{{ count(account.value.nonce) }}</dd>
            <template v-if="contract.value.delegate && contract.value.delegate !== contract.value.implementation">
              <dt>{{ t('Delegate', '受托合约') }}</dt>
              <dd><AddressLink :address="contract.value.delegate" is-whole /></dd>
            </template>
            <template v-if="contract.value.implementation">
              <dt>
                {{
                  contract.value.delegate === contract.value.implementation
                    ? t('Delegate', '受托合约')
                    : t('Implementation', '实现合约')
                }}
              </dt>
              <dd data-implementation>
                <AddressLink :address="contract.value.implementation" is-whole />{{ ' '
                }}<VerifiedTag :match="contract.value.implementationVerified" />
              </dd>
            </template>
            <template v-if="account.value.creator">
              <dt>{{ t('Creator', '创建者') }}</dt>
              <dd>
                <AddressLink :address="account.value.creator" /> {{ t('in transaction', '创建交易') }}
                <RouterLink class="mono" :to="link(`transaction/${account.value.created_by}`)">{{
                  short(account.value.created_by!)
                }}</RouterLink>
              </dd>
            </template>
          </dl>
          <details v-if="may('developer')">
            <summary class="faint">{{ t('Edit label', '编辑标签') }}</summary>
            <ApiForm
              method="set-label"
              :fixed="{ group, address: own }"
              :button="t('Save label', '保存标签')"
              :fields="[{ name: 'label', label: t('Label', '标签'), first: labels.get(own) }]"
              @done="readLabels" />
          </details>
        </section>
        <TokenPanel v-if="account.value.code_size" :address="own" :totals="token.value" />
        <TokenBalances
          v-if="status!.indexed !== null"
          :owner="own"
          :hides-if-empty="account.value.code_size > 0 && !contract.value.delegate" />
      </div>
      <div class="tabs" role="group" :aria-label="t('Address views', '地址详情')">
        <button v-for="[name, title] in tabs" :key="name" :aria-pressed="tab === name" @click="tab = name">
          {{ title }}
        </button>
      </div>
      <section :key="tab" class="panel">
        <h2 class="unseen">{{ tabs.find(([name]) => name === tab)?.[1] }}</h2>
        <TransactionList v-if="tab === 'transactions'" :of="{ address: own }" />
        <TransferList v-else-if="tab === 'transfers'" :address="own" :is-token="Boolean(token.value)" />
        <template v-else-if="tab === 'holders' || tab === 'inventory'">
          <HolderList v-if="token.value" :token="token.value" :by-id="tab === 'inventory'" />
          <ErrorNote :error="token.error" />
        </template>
        <EventList v-else-if="tab === 'events'" :address="own" />
        <MethodList
          v-else-if="tab === 'methods' && abi.some(one => one.type === 'function')"
          :address="own"
          :abi="abi" />
        <p v-else-if="tab === 'methods' && contract.value.implementation" class="empty">
          <RouterLink :to="link(`address/${contract.value.implementation}?tab=abi`)">{{
            t(
              'Verify the implementation, or save its ABI, to call its methods through this proxy.',
              '验证实现合约或保存其 ABI 后，即可通过此代理调用其方法。',
            )
          }}</RouterLink>
        </p>
        <StorageSlots v-else-if="tab === 'storage'" :address="own" />
        <ContractRules v-else-if="tab === 'rules'" :address="own" :abi="abi" />
        <form v-else-if="tab === 'pay'" class="stack" @submit.prevent>
          <TextField v-model="wei" :label="t('Value (wei)', '转账金额（wei）')" hint="1.5 ether" />
          <SendButton :button="t('Send', '发送')" :order="payment" />
        </form>
        <SourceTab
          v-else
          :address="own"
          :contract="contract.value"
          @verified="showVerified"
          @saved="contract.reload().then(() => (tab = 'methods'))" />
      </section>
    </template>
    <LoadingRows v-else-if="!account.error && !contract.error" />
  </div>
</template>
