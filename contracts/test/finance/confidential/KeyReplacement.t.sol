// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {IAccessControl} from "@openzeppelin/contracts/access/IAccessControl.sol";
import {ConfidentialToken as Token, RegulatedToken} from "../../../src/finance/ConfidentialToken.sol";
import {EncryptedBalances} from "../../../src/finance/EncryptedBalances.sol";
import {Fixture} from "./Fixture.sol";
import {Transparent, TransparentVerifier} from "./TransparentVerifier.sol";

contract KeyReplacementTest is Fixture {
    bytes4 private constant INVALID_PROOF = TransparentVerifier.InvalidProof.selector;
    bytes4 private constant NO_ROLE = IAccessControl.AccessControlUnauthorizedAccount.selector;
    bytes32 private constant NEW_KEY = bytes32(uint256(99));

    function test_ANewKeyNeedsTheOldOneOrAnApprovalOfThatKey() public {
        bytes memory proof = prove(NEW_KEY, NEW_KEY);
        rejects(alice, abi.encodeCall(Token.replaceKey, (NEW_KEY, proof, "")), Token.KeyNotApproved.selector);
        bytes memory forAnotherKey = prove(client.keyOf(alice), bytes32(uint256(98)));
        rejects(alice, abi.encodeCall(Token.replaceKey, (NEW_KEY, proof, forAnotherKey)), INVALID_PROOF);
        rejects(alice, abi.encodeCall(Token.approveKey, (alice, NEW_KEY)), NO_ROLE);
        token.approveKey(alice, bytes32(uint256(98)));
        rejects(alice, abi.encodeCall(Token.replaceKey, (NEW_KEY, proof, "")), Token.KeyNotApproved.selector);
        token.approveKey(alice, NEW_KEY);
        send(alice, abi.encodeCall(Token.replaceKey, (NEW_KEY, proof, "")));
        vm.assertEq(token.approvedKey(alice), bytes32(0));
    }

    function test_AReplacementCannotBeReplayedOrMadeWhileFrozen() public {
        bytes memory call = replacement();
        token.setFrozen(alice, true, "");
        rejects(alice, call, RegulatedToken.AccountFrozen.selector);
        token.setFrozen(alice, false, "");
        send(alice, call);
        rejects(alice, call, INVALID_PROOF);
    }

    function test_AmountsForDifferentKeysNeverShareABucket() public {
        send(holding(300));
        deposit(alice, 5);
        send(alice, replacement());
        deposit(alice, 7);
        send(settler, abi.encodeCall(Token.cancel, (1)));
        EncryptedBalances.Bucket[] memory buckets = token.bucketsOf(alice, 0, 9);
        vm.assertEq(buckets.length, 4);
        for (uint256 i = 0; i < buckets.length; i++) {
            vm.assertEq(buckets[i].credits, 1);
        }
    }

    function test_ARecoveryNeedsComplianceAndLeavesNothingBehind() public {
        rejects(address(this), recovery(1000), Token.NotFrozen.selector);
        token.setFrozen(alice, true, "");
        rejects(bob, recovery(1000), NO_ROLE);
        rejects(address(this), recovery(999), INVALID_PROOF);
        send(address(this), recovery(1000));
        vm.assertEq(client.balanceOf(alice), 0);
        vm.assertEq(client.balanceOf(bob), 1000);
    }

    function prove(bytes32 key, bytes32 newKey) private view returns (bytes memory) {
        (, uint64 counter,) = token.accountOf(alice);
        bytes memory context = abi.encodePacked(uint8(8), alice, address(0), counter, new bytes(34), newKey);
        return abi.encode(keccak256(abi.encode(token, key, context)));
    }

    function replacement() private view returns (bytes memory) {
        return abi.encodeCall(Token.replaceKey, (NEW_KEY, prove(NEW_KEY, NEW_KEY), prove(client.keyOf(alice), NEW_KEY)));
    }

    // Alice's only bucket is a deposit, whose two handles are equal.
    function recovery(uint64 amount) private view returns (bytes memory) {
        (uint64[] memory ids,) = client.closedBuckets(alice, true);
        bytes memory context = abi.encodePacked(uint8(10), alice, bob, uint64(0), uint32(1), new bytes(28));
        context = abi.encodePacked(context, uint16(1), "r", ids[0]);
        bytes32 auditor = client.auditorKeyOf(1);
        bytes memory remainder = Transparent.encrypt(1000 - amount, 1, abi.encode(auditor, auditor));
        bytes memory credit = Transparent.encrypt(amount, 2, abi.encode(client.keyOf(bob), auditor));
        bytes32 proof = keccak256(abi.encode(token, token.bucketsOf(alice, 0, 1)[0].data, context));
        bytes32[16] memory encrypted;
        bytes memory payload = abi.encode(encrypted, remainder, credit, "", proof);
        bytes memory zeroProof = abi.encode(keccak256(abi.encode(token, remainder, context)));
        return abi.encodeCall(Token.recover, (alice, bob, ids, payload, zeroProof, "r"));
    }
}
