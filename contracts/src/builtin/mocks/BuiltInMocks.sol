// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {BuiltIn} from "../BuiltIn.sol";
import {BalanceMock} from "./BalanceMock.sol";
import {BfsMock} from "./BfsMock.sol";
import {CastMock} from "./CastMock.sol";
import {CryptoMock} from "./CryptoMock.sol";
import {KVTableMock} from "./KVTableMock.sol";
import {ProgrammableMock} from "./ProgrammableMock.sol";
import {TableManagerMock} from "./TableManagerMock.sol";
import {TableMock} from "./TableMock.sol";
import {IEtch} from "./IEtch.sol";

/// @notice Installs the mocks in a Foundry test. Hardhat projects import this file to compile them; see hardhat.mjs.
library BuiltInMocks {
    IEtch private constant VM = IEtch(0x7109709ECfa91a80626fF3989D68f67F5b1DD12D);

    /// @notice Puts a mock at each address in BuiltIn. Existing tables and programmed results are kept.
    // Slither mistakes `runtimeCode` for a long number.
    // slither-disable-next-line too-many-digits
    function install() internal {
        VM.etch(address(BuiltIn.BALANCE), type(BalanceMock).runtimeCode);
        VM.etch(address(BuiltIn.BFS), type(BfsMock).runtimeCode);
        VM.etch(address(BuiltIn.CAST), type(CastMock).runtimeCode);
        VM.etch(address(BuiltIn.CRYPTO), type(CryptoMock).runtimeCode);
        VM.etch(address(BuiltIn.KV_TABLE_CODE), type(KVTableMock).runtimeCode);
        VM.etch(address(BuiltIn.TABLE_MANAGER), type(TableManagerMock).runtimeCode);
        VM.etch(address(BuiltIn.TABLE_CODE), type(TableMock).runtimeCode);

        bytes memory programmable = type(ProgrammableMock).runtimeCode;
        VM.etch(address(BuiltIn.SYSTEM_CONFIG), programmable);
        VM.etch(address(BuiltIn.CONSENSUS), programmable);
        VM.etch(address(BuiltIn.CONTRACT_AUTH), programmable);
        VM.etch(address(BuiltIn.WORKING_SEALER_MANAGER), programmable);
        VM.etch(address(BuiltIn.DAG_TRANSFER), programmable);
        VM.etch(address(BuiltIn.SHARDING), programmable);
        VM.etch(address(BuiltIn.PAILLIER), programmable);
        VM.etch(address(BuiltIn.GROUP_SIG), programmable);
        VM.etch(address(BuiltIn.RING_SIG), programmable);
        VM.etch(address(BuiltIn.ZKP), programmable);
        VM.etch(address(BuiltIn.CONFIDENTIAL), programmable);
        VM.etch(address(BuiltIn.CPU_HEAVY), programmable);
        VM.etch(address(BuiltIn.SMALL_BANK), programmable);
        VM.etch(address(BuiltIn.COMMITTEE_MANAGER), programmable);
        VM.etch(address(BuiltIn.ACCOUNT_MANAGER), programmable);
        VM.etch(address(BuiltIn.COMMITTEE), programmable);
        VM.etch(address(BuiltIn.PROPOSAL_MANAGER), programmable);
    }
}
