// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {IAccessControl} from "@openzeppelin/contracts/access/IAccessControl.sol";
import {IERC20Errors} from "@openzeppelin/contracts/interfaces/draft-IERC6093.sol";
import {Pausable} from "@openzeppelin/contracts/utils/Pausable.sol";
import {BuiltIn} from "../../../src/builtin/BuiltIn.sol";
import {ConfidentialToken as Token, HolderList, RegulatedToken} from "../../../src/finance/ConfidentialToken.sol";
import {EncryptedBalances} from "../../../src/finance/EncryptedBalances.sol";
import {Clock} from "../../../src/time/Clock.sol";
import {Spend, TRANSFER} from "./Client.sol";
import {Fixture} from "./Fixture.sol";
import {TransparentVerifier} from "./TransparentVerifier.sol";

contract ConfidentialTokenTest is Fixture {
    bytes4 private constant INVALID_PROOF = TransparentVerifier.InvalidProof.selector;
    bytes4 private constant NOT_ADMITTED = RegulatedToken.NotAdmitted.selector;
    bytes4 private constant FROZEN = RegulatedToken.AccountFrozen.selector;
    bytes4 private constant PAUSED = Pausable.EnforcedPause.selector;
    bytes4 private constant NO_ROLE = IAccessControl.AccessControlUnauthorizedAccount.selector;
    address private constant NEWCOMER = address(0xD0);

    bytes private release = abi.encodeCall(Token.release, (1));
    bytes private cancel = abi.encodeCall(Token.cancel, (1));

    function test_DeploymentNeedsTheFeature() public {
        HolderList list = client.list();
        vm.etch(address(BuiltIn.CONFIDENTIAL), "");
        vm.expectRevert(Token.ConfidentialPaymentsDisabled.selector);
        new Token("Cash", "CASH", 2, address(this), list);
    }

    function test_RegistrationNeedsAnAuditor() public {
        token = new Token("Cash", "CASH", 2, address(this), client.list());
        rejects(alice, abi.encodeCall(Token.register, (client.keyOf(alice), "")), Token.AuditorRequired.selector);
    }

    function test_AnActiveAccountRegistersItsOwnKeyOnce() public {
        bytes memory register = abi.encodeCall(Token.register, (client.keyOf(NEWCOMER), client.proveAccount(NEWCOMER)));
        rejects(NEWCOMER, register, NOT_ADMITTED);
        admit(NEWCOMER, true);
        rejects(NEWCOMER, abi.encodeCall(Token.register, (client.keyOf(bob), client.proveAccount(bob))), INVALID_PROOF);
        rejects(NEWCOMER, abi.encodeCall(Token.deposit, (0)), Token.NotRegistered.selector);
        rejects(payment(alice, NEWCOMER, 1), Token.NotRegistered.selector);
        send(NEWCOMER, register);
        rejects(NEWCOMER, register, Token.AlreadyRegistered.selector);
        vm.assertEq(token.registeredAccounts(4, 9)[0], NEWCOMER);
    }

    function test_OnlyTheAdministratorAppointsAnAuditorWithAProofForTheNextEpoch() public {
        rejects(alice, abi.encodeCall(Token.setAuditor, (client.auditorKeyOf(2), client.proveAuditor(2))), NO_ROLE);
        bytes memory replay = abi.encodeCall(Token.setAuditor, (client.auditorKeyOf(1), client.proveAuditor(1)));
        rejects(address(this), replay, INVALID_PROOF);
    }

    function test_ATransferEmitsItsCiphertextAndReference() public {
        Spend memory spend = payment(alice, bob, 300);
        bytes memory payload = client.prove(spend);
        bytes memory data = client.encodeCall(spend, payload);
        vm.expectEmit(address(token));
        emit Token.ConfidentialTransfer(alice, bob, 1, abi.encode(abi.decode(payload, (bytes32[16]))), "INV-1");
        send(alice, data);
        vm.assertEq(client.balanceOf(alice), 700);
        vm.assertEq(client.balanceOf(bob), 300);
        rejects(alice, data, EncryptedBalances.UnknownBucket.selector);
    }

    function test_ASpendNamesOneToSixteenDistinctClosedBuckets() public {
        Spend memory spend = payment(alice, bob, 2000);
        spend.ids = new uint64[](0);
        rejects(spend, EncryptedBalances.InvalidBucketCount.selector);
        spend.ids = new uint64[](17);
        rejects(spend, EncryptedBalances.InvalidBucketCount.selector);
        spend.ids = new uint64[](2);
        spend.ids[0] = 1;
        rejects(spend, EncryptedBalances.UnknownBucket.selector);
        spend.ids[1] = 1;
        rejects(spend, EncryptedBalances.DuplicateBucket.selector);
        deposit(alice, 1000);
        spend.ids[1] = 2;
        rejects(spend, EncryptedBalances.BucketOpen.selector);
        send(alice, abi.encodeCall(Token.seal, ()));
        send(spend);
    }

    function test_AProofIsBoundToEveryArgument() public {
        fund(alice, 1000); // Its ciphertext equals that of the first bucket, so only the IDs differ.
        bytes memory payload = client.prove(holding(300));
        for (uint256 i = 0; i < 6; i++) {
            Spend memory changed = holding(300);
            if (i == 0) changed.operation = TRANSFER;
            if (i == 1) changed.to = carol;
            if (i == 2) changed.settler = carol;
            if (i == 3) changed.deadline++;
            if (i == 4) changed.ref = "INV-2";
            if (i == 5) (changed.ids[0], changed.ids[1]) = (2, 1);
            rejects(alice, client.encodeCall(changed, payload), INVALID_PROOF);
        }
        send(alice, client.encodeCall(holding(300), payload));
    }

    function test_AnotherSpendOrAnotherAuditorInvalidatesAProof() public {
        bytes memory pending = proven(payment(alice, bob, 300));
        fund(alice, 5);
        Spend memory other = withdrawal(alice, 5);
        other.ids = new uint64[](1);
        other.ids[0] = 2;
        send(other);
        rejects(alice, pending, INVALID_PROOF);
        pending = proven(payment(alice, bob, 300));
        rotate();
        rejects(alice, pending, INVALID_PROOF);
    }

    function test_AReferenceHasAtMost140Bytes() public {
        Spend memory spend = holding(1);
        spend.ref = string(new bytes(141));
        rejects(spend, RegulatedToken.TextTooLong.selector);
        spend.ref = string(new bytes(140));
        send(spend);
    }

    function test_ThePoolStaysBelowTwoToThe64() public {
        send(withdrawal(alice, 1000));
        fund(alice, type(uint64).max);
        token.mint(bob, 1, "");
        rejects(bob, abi.encodeCall(Token.deposit, (1)), Token.PoolFull.selector);
        send(payment(alice, bob, 0));
        send(payment(alice, bob, type(uint64).max));
        send(bob, abi.encodeCall(Token.seal, ()));
        send(withdrawal(bob, type(uint64).max));
        vm.assertEq(token.balanceOf(bob), 1 << 64);
    }

    function test_NoPublicFunctionReachesThePool() public {
        address pool = address(token);
        admit(pool, true);
        token.mint(bob, 1, "");
        rejects(bob, abi.encodeCall(token.transfer, (pool, 1)), NOT_ADMITTED);
        bytes4 noAllowance = IERC20Errors.ERC20InsufficientAllowance.selector;
        rejects(bob, abi.encodeCall(token.transferFrom, (pool, bob, 0)), noAllowance);
        rejects(address(this), abi.encodeCall(token.mint, (pool, 1, "")), NOT_ADMITTED);
        rejects(address(this), abi.encodeCall(token.redeem, (pool, 0, "")), noAllowance);
        rejects(address(this), abi.encodeCall(token.forceTransfer, (bob, pool, 1, "order")), NOT_ADMITTED);
        bytes memory drain = abi.encodeCall(token.forceTransfer, (pool, bob, 1, "order"));
        rejects(address(this), drain, IERC20Errors.ERC20InvalidSender.selector);
        token.setFrozen(alice, true, "");
        rejects(seizure(alice, pool, 1000), NOT_ADMITTED);
    }

    function test_FreezingThePoolBlocksNothing() public {
        token.setFrozen(address(token), true, "");
        deposit(bob, 1);
        send(withdrawal(alice, 1));
    }

    function test_AHoldNeedsASettlerAndADeadlineInSeconds() public {
        Spend memory spend = holding(300);
        spend.deadline = NOW - 1;
        rejects(spend, Token.Expired.selector);
        spend.deadline = DEADLINE * 1000;
        rejects(spend, Clock.NotSeconds.selector);
        spend.settler = address(0);
        rejects(spend, Token.SettlerRequired.selector);
    }

    function test_OnlyTheSettlerEndsAHoldUntilItsDeadlineEvenInMilliseconds() public {
        vm.warp(uint256(NOW) * 1000);
        send(holding(300));
        vm.warp(uint256(DEADLINE) * 1000 + 999);
        rejects(bob, release, Token.NotSettler.selector);
        rejects(alice, cancel, Token.NotSettler.selector);
        rejects(address(this), cancel, Token.NotSettler.selector);
        send(settler, release);
        vm.assertEq(client.balanceOf(bob), 300);
        vm.assertEq(token.holdOf(1).from, address(0));
        rejects(settler, release, Token.UnknownHold.selector);
        rejects(settler, cancel, Token.UnknownHold.selector);
    }

    function test_AnExpiredHoldIsAlwaysRefunded() public {
        send(holding(300));
        vm.warp(DEADLINE + 1);
        rejects(settler, release, Token.Expired.selector);
        token.pause();
        token.setFrozen(alice, true, "");
        admit(alice, false);
        send(carol, cancel);
        vm.assertEq(client.balanceOf(alice), 1000);
        rejects(carol, cancel, Token.UnknownHold.selector);
    }

    function test_AFrozenPartyOrAPauseBlocksARelease() public {
        send(holding(300));
        address[3] memory parties = [alice, bob, settler];
        for (uint256 i = 0; i < parties.length; i++) {
            token.setFrozen(parties[i], true, "");
            rejects(settler, release, FROZEN);
            token.setFrozen(parties[i], false, "");
        }
        token.pause();
        rejects(settler, release, PAUSED);
    }

    function test_TheCommitteesFreezeBlocksARelease() public {
        send(holding(300));
        // This code returns 1, which means frozen.
        vm.etch(address(0x10003), hex"60015f5260205ff3");
        rejects(settler, release, bytes4(keccak256("FrozenByCommittee(address)")));
    }

    function test_AHoldWithoutADeadlineCannotHideMoneyFromASeizure() public {
        Spend memory spend = holding(300);
        spend.deadline = type(uint64).max;
        send(spend);
        token.setFrozen(alice, true, "");
        rejects(carol, cancel, Token.NotSettler.selector);
        token.cancel(1);
        token.sealFrozen(alice);
        token.pause();
        send(seizure(alice, carol, 1000));
        vm.assertEq(token.balanceOf(carol), 1000);
        vm.assertEq(client.balanceOf(alice), 0);
    }

    function test_ASeizureNeedsComplianceAFrozenAccountAndTheRightSum() public {
        rejects(seizure(alice, carol, 1000), Token.NotFrozen.selector);
        rejects(address(this), abi.encodeCall(Token.sealFrozen, (alice)), Token.NotFrozen.selector);
        token.setFrozen(alice, true, "");
        rejects(carol, proven(seizure(alice, carol, 1000)), NO_ROLE);
        rejects(carol, abi.encodeCall(Token.sealFrozen, (alice)), NO_ROLE);
        rejects(seizure(alice, carol, 1001), INVALID_PROOF);
        bytes memory proof = client.prove(seizure(alice, carol, 1000));
        rejects(address(this), client.encodeCall(seizure(alice, bob, 1000), proof), INVALID_PROOF);
        Spend memory spend = seizure(alice, carol, 1000);
        spend.ref = "";
        rejects(spend, RegulatedToken.ReasonRequired.selector);
    }

    function test_ASeizureCannotMixEpochs() public {
        rotate();
        fund(alice, 5);
        token.setFrozen(alice, true, "");
        rejects(seizure(alice, carol, 1005), Token.MixedEpochs.selector);
    }

    function test_AHoldKeepsItsEpochAndARefreshMovesItForward() public {
        send(holding(300));
        rotate();
        send(payment(alice, bob, 20));
        send(settler, release);
        vm.assertEq(token.bucketsOf(bob, 1, 1)[0].epoch, 1);
        send(bob, abi.encodeCall(Token.seal, ()));
        send(withdrawal(bob, 0));
        vm.assertEq(token.bucketsOf(bob, 0, 9).length, 1);
        vm.assertEq(token.bucketsOf(bob, 0, 9)[0].epoch, 2);
        vm.assertEq(client.balanceOf(bob), 320);
    }

    function test_AFrozenSettlerCannotCancelBeforeTheDeadline() public {
        send(holding(300));
        token.setFrozen(settler, true, "");
        rejects(settler, abi.encodeCall(Token.cancel, (1)), FROZEN);
    }

    function test_PagesAreClamped() public view {
        vm.assertEq(token.registeredAccounts(1, type(uint256).max).length, 3);
        vm.assertEq(token.registeredAccounts(1, 2).length, 2);
        vm.assertEq(token.bucketsOf(alice, type(uint256).max, 1).length, 0);
        vm.assertEq(token.activeHolds(0, 1).length, 0);
    }
}
