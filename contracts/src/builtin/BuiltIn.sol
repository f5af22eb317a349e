// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {ICpuHeavy} from "./benchmarks/ICpuHeavy.sol";
import {IDagTransfer} from "./benchmarks/IDagTransfer.sol";
import {ISmallBank} from "./benchmarks/ISmallBank.sol";
import {IConfidential} from "./crypto/IConfidential.sol";
import {ICrypto} from "./crypto/ICrypto.sol";
import {IGroupSig} from "./crypto/IGroupSig.sol";
import {IPaillier} from "./crypto/IPaillier.sol";
import {IRingSig} from "./crypto/IRingSig.sol";
import {IZkp} from "./crypto/IZkp.sol";
import {IAccountManager} from "./governance/IAccountManager.sol";
import {IBalance} from "./governance/IBalance.sol";
import {ICommittee} from "./governance/ICommittee.sol";
import {ICommitteeManager} from "./governance/ICommitteeManager.sol";
import {IConsensus} from "./governance/IConsensus.sol";
import {IContractAuth} from "./governance/IContractAuth.sol";
import {IProposalManager} from "./governance/IProposalManager.sol";
import {ISharding} from "./governance/ISharding.sol";
import {ISystemConfig} from "./governance/ISystemConfig.sol";
import {IWorkingSealerManager} from "./governance/IWorkingSealerManager.sol";
import {IBfs} from "./tables/IBfs.sol";
import {ICast} from "./tables/ICast.sol";
import {IKVTable} from "./tables/IKVTable.sol";
import {ITable} from "./tables/ITable.sol";
import {ITableManager} from "./tables/ITableManager.sol";

/// @notice The built-in contracts. Their addresses are the same on standard and SM groups.
library BuiltIn {
    ISystemConfig internal constant SYSTEM_CONFIG = ISystemConfig(address(0x1000));
    ITableManager internal constant TABLE_MANAGER = ITableManager(address(0x1002));
    IConsensus internal constant CONSENSUS = IConsensus(address(0x1003));
    IContractAuth internal constant CONTRACT_AUTH = IContractAuth(address(0x1005));
    ICrypto internal constant CRYPTO = ICrypto(address(0x100a));
    IWorkingSealerManager internal constant WORKING_SEALER_MANAGER = IWorkingSealerManager(address(0x100b));
    IDagTransfer internal constant DAG_TRANSFER = IDagTransfer(address(0x100c));
    IBfs internal constant BFS = IBfs(address(0x100e));
    ICast internal constant CAST = ICast(address(0x100f));
    ISharding internal constant SHARDING = ISharding(address(0x1010));
    IBalance internal constant BALANCE = IBalance(address(0x1011));
    IPaillier internal constant PAILLIER = IPaillier(address(0x5003));
    IGroupSig internal constant GROUP_SIG = IGroupSig(address(0x5004));
    IRingSig internal constant RING_SIG = IRingSig(address(0x5005));
    IZkp internal constant ZKP = IZkp(address(0x5100));
    IConfidential internal constant CONFIDENTIAL = IConfidential(address(0x5101));
    ICpuHeavy internal constant CPU_HEAVY = ICpuHeavy(address(0x5200));
    ISmallBank internal constant SMALL_BANK = ISmallBank(address(0x6200));
    ICommitteeManager internal constant COMMITTEE_MANAGER = ICommitteeManager(address(0x10001));
    IAccountManager internal constant ACCOUNT_MANAGER = IAccountManager(address(0x10003));
    ICommittee internal constant COMMITTEE = ICommittee(address(0x10011));
    IProposalManager internal constant PROPOSAL_MANAGER = IProposalManager(address(0x10012));

    // These addresses contain no table. Get a table's own address from `TABLE_MANAGER.openTable`.
    ITable internal constant TABLE_CODE = ITable(address(0x1001));
    IKVTable internal constant KV_TABLE_CODE = IKVTable(address(0x1009));
}
