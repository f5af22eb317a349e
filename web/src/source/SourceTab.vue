<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { RouterLink } from 'vue-router';
import type { Contract } from '../abi/contracts';
import { checksummed, group, link, may, nameOf } from '../api/node';
import AbiForm from '../components/AbiForm.vue';
import ApiButton from '../components/ApiButton.vue';
import { t } from '../text/language';
import VerifiedSource from './VerifiedSource.vue';
import VerifiedTag from './VerifiedTag.vue';
import VerifyForm from './VerifyForm.vue';

defineProps<{ address: string; contract: Contract }>();
defineEmits<{ verified: []; saved: [] }>();
</script>

<template>
  <p v-if="contract.implementation" class="note" :class="{ warning: !contract.implementationVerified }">
    {{
      t(
        'This contract appears to be a proxy, so its calls run the code of:',
        '该合约可能是代理合约，调用实际执行的是以下合约的代码：',
      )
    }}
    <RouterLink :to="link(`address/${contract.implementation}?tab=abi`)">{{
      nameOf(contract.implementation)
    }}</RouterLink>{{ ' ' }}<VerifiedTag :match="contract.implementationVerified" />
  </p>
  <VerifiedSource v-if="contract.verified" :key="contract.verified" :address="address" />
  <div v-if="contract.verified && may('admin')">
    <ApiButton
      method="remove-verification"
      :given="{ group, address }"
      :button="t('Remove verification', '删除验证记录')"
      :subject="checksummed(address)"
      @done="$emit('verified')" />
  </div>
  <VerifyForm
    v-if="contract.kind === 'evm' && !contract.delegate && contract.verified !== 'exact' && may('developer')"
    :address="address"
    @verified="$emit('verified')" />
  <template v-if="!contract.verified">
    <h3>{{ t('Unverified ABI', '未经验证的 ABI') }}</h3>
    <AbiForm :address="address" @saved="$emit('saved')" />
  </template>
</template>
