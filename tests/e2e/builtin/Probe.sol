// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {BuiltIn} from "@hanse/contracts/builtin/BuiltIn.sol";
import {ProposalStatus} from "@hanse/contracts/builtin/governance/GovernanceTypes.sol";
import {BuiltInMocks} from "@hanse/contracts/builtin/mocks/BuiltInMocks.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";

// Calls built-in contracts as application contracts do. Importing BuiltInMocks makes Hardhat compile the mocks.
contract Probe {
    constructor() {
        BuiltIn.BFS.link("probe", "1", BuiltIn.CAST.addrToString(address(this)), "");
    }

    function read(address target, bytes calldata data) external view returns (bytes memory) {
        return Address.functionStaticCall(target, data);
    }

    // The next two functions let this contract be proposed as a vote computer.
    function _committee() external pure returns (address) {
        return address(BuiltIn.COMMITTEE);
    }

    function determineVoteResult(address[] calldata, address[] calldata) external pure returns (ProposalStatus) {
        return ProposalStatus.Passed;
    }

    // This function has the most results, which must fit on the stack without the optimizer.
    function totalWeight(uint256 id) external view returns (uint256 weight) {
        (,,,,,,,,,, weight) = BuiltIn.PROPOSAL_MANAGER.getProposalRecord(id);
    }
}
