<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { RouterLink } from 'vue-router';
import type { Contract } from '../abi/contracts';
import { link, may, nameOf } from '../api/node';
import AbiForm from '../components/AbiForm.vue';
import { t } from '../text/language';
import VerifiedSource from './VerifiedSource.vue';
import VerifyForm from './VerifyForm.vue';

defineProps<{ address: string; contract: Contract }>();
defineEmits<{ verified: []; saved: [] }>();
</script>

<template>
  <p v-if="contract.implementation" class="note">
    {{ t('This contract appears to be a proxy. See the source of its current implementation:', '该合约可能是代理合约。查看其当前实现合约的源码：') }}
    <RouterLink :to="link(`address/${contract.implementation}?tab=abi`)">{{ nameOf(contract.implementation) }}</RouterLink>
  </p>
  <VerifiedSource v-if="contract.verified" :key="contract.verified" :address="address" />
  <VerifyForm v-if="contract.kind === 'evm' && contract.verified !== 'exact' && may('developer')" :address="address" @verified="$emit('verified')" />
  <template v-if="!contract.verified">
    <h3>{{ t('Unverified ABI', '未经验证的 ABI') }}</h3>
    <AbiForm :address="address" @saved="$emit('saved')" />
  </template>
</template>
