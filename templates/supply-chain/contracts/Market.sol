// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {DeliveryVersusPayment} from "@hanse/contracts/finance/DeliveryVersusPayment.sol";

/// @notice Sells receivables for deposits. Override `offer` or `settle` to add your own rules.
contract Market is DeliveryVersusPayment {}
