<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { head } from '../api/node';
import { useQuery, type Query } from '../api/query';
import { formatAmount } from '../text/amounts';
import { count, cut, visible } from '../text/format';
import { t } from '../text/language';
import type { TokenTotals } from './balances';
import { tokenAt, type Token } from './metadata';

const props = defineProps<{ address: string; totals?: TokenTotals }>();
let isToken = true;
const token: Query<Token | null> = useQuery(
  async () => {
    const found = isToken || props.totals ? await tokenAt(props.address, props.totals?.standard) : null;
    isToken = Boolean(found ?? token.value);
    return found;
  },
  [],
  { on: [head, () => props.totals?.standard] },
);
</script>

<template>
  <section v-if="token.value" class="panel" data-token>
    <h2>
      <bdi> {{ cut(visible(token.value.name), 100) || t('Token', '代币') }} </bdi>{{ ' '
      }}<span class="tag">{{ token.value.standard }}</span>
    </h2>
    <dl class="facts">
      <dt>{{ t('Symbol', '符号') }}</dt>
      <dd>
        <bdi>{{ cut(visible(token.value.symbol), 100) || '–' }}</bdi>
      </dd>
      <template v-if="token.value.decimals !== undefined">
        <dt>{{ t('Decimals', '小数位数') }}</dt>
        <dd>{{ token.value.decimals }}</dd>
      </template>
      <template v-if="token.value.supply !== undefined">
        <dt>{{ t('Total supply', '发行总量') }}</dt>
        <dd>
          {{ formatAmount(token.value.supply, { symbol: '', decimals: token.value.decimals ?? 0 })
          }}{{
            token.value.standard === 'ERC-20' && token.value.decimals === undefined ? t(' base units', ' 最小单位') : ''
          }}
        </dd>
      </template>
      <template v-if="totals">
        <dt>{{ t('Holders', '持有者') }}</dt>
        <dd>{{ count(totals.holders) }}</dd>
        <dt>{{ t('Transfers', '转账次数') }}</dt>
        <dd>{{ count(totals.transfers) }}</dd>
      </template>
    </dl>
    <p class="faint">
      {{
        t(
          'The contract reports its own name, symbol, decimals and supply. Any contract can use any name, so check the address.',
          '名称、符号、小数位数和总量由合约自行提供。任何合约都可使用任意名称，请核对地址。',
        )
      }}
    </p>
  </section>
</template>
