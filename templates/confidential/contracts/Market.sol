// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {ConfidentialSettlement} from "@hanse/contracts/finance/ConfidentialSettlement.sol";
import {ConfidentialToken} from "@hanse/contracts/finance/ConfidentialToken.sol";
import {HolderList} from "@hanse/contracts/finance/HolderList.sol";
import {RegulatedToken} from "@hanse/contracts/finance/RegulatedToken.sol";

/// @notice The accounts that may hold the cash and the bond.
contract Holders is HolderList(msg.sender) {}

/// @notice Euros, whose balances and payments can be encrypted.
contract Cash is ConfidentialToken {
    constructor(HolderList holders) ConfidentialToken("Cash", "EUR", 2, msg.sender, holders) {}
}

/// @notice A bond, whose holdings are public.
contract Bond is RegulatedToken {
    constructor(HolderList holders) RegulatedToken("Harbour bond", "BOND", 0, msg.sender, holders) {}
}

/// @notice Delivers bonds and releases the cash in one transaction.
contract Settlement is ConfidentialSettlement {}
