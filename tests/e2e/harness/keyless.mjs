// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The published deployment of the deterministic deployment proxy. It has no chain ID, and nobody holds its key.
const twos = '22'.repeat(32);

export const keylessDeployment = {
  contract: '0x4e59b44847b379578588920ca78fbf26c0b4956c',
  sender: '0x3fab184622dc19b6109349b94811493bf2a45362',
  cost: 10n ** 16n,
  raw: [
    '0xf8a58085174876e800830186a08080b853604580600e600039806000f350fe7fffffffffffffffffffffffffffffffffff',
    'ffffffffffffffffffffffffffffe03601600081602082378035828234f58015156039578182fd5b8082525050506014600c',
    `f31ba0${twos}a0${twos}`,
  ].join(''),
};
