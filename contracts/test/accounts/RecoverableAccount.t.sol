// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {IRecovery} from "../../src/accounts/IRecovery.sol";
import {RecoverableAccount} from "../../src/accounts/RecoverableAccount.sol";
import {Committee} from "../../src/permissions/Committee.sol";
import {Test} from "../Test.sol";

contract RecoverableAccountTest is Test {
    uint256 private constant START = 1_800_000_000;
    uint32 private constant DELAY = 2 days;
    uint32 private constant DISPUTE = 10 days;
    address private constant OWNER = address(0xA1);
    address private constant ADMIN = address(0xA2);
    address private constant GUARDIANS = address(0xA3);
    address private constant NEW_KEY = address(0xA4);
    address private constant STRANGER = address(0xA5);
    RecoverableAccount private account;

    error Rejected();

    function setUp() external {
        vm.warp(START);
        deploy(ADMIN, GUARDIANS, 0);
    }

    function identify() external payable returns (address) {
        if (msg.value == 0) revert Rejected();
        return msg.sender;
    }

    function test_CallsAsTheAccount() external {
        vm.prank(OWNER);
        bytes memory result = account.execute(address(this), 3, abi.encodeCall(this.identify, ()));
        vm.assertEq(abi.decode(result, (address)), address(account));
        vm.assertEq(address(account).balance, 97);
        vm.prank(OWNER);
        vm.expectPartialRevert(Rejected.selector);
        account.execute(address(this), 0, abi.encodeCall(this.identify, ()));
    }

    function test_RecoverersCannotSpend() external {
        vm.expectPartialRevert(IRecovery.Unauthorized.selector);
        spend(ADMIN);
        vm.expectPartialRevert(IRecovery.Unauthorized.selector);
        spend(GUARDIANS);
    }

    function testFuzz_ReplacesTheKeyExactlyAfterTheDelay(bool millisecondsBefore, bool millisecondsAfter) external {
        vm.warp(millisecondsBefore ? START * 1000 : START);
        uint256 id = requestKey(ADMIN);
        uint256 ready = (START + DELAY) * (millisecondsAfter ? 1000 : 1);
        vm.warp(ready - 1);
        vm.prank(NEW_KEY);
        vm.expectPartialRevert(IRecovery.TooEarly.selector);
        account.complete(id);
        vm.warp(ready);
        vm.prank(ADMIN);
        vm.expectPartialRevert(IRecovery.Unauthorized.selector);
        account.complete(id);
        vm.prank(NEW_KEY);
        account.complete(id);
        spend(NEW_KEY);
        vm.assertEq(STRANGER.balance, 1);
        vm.expectPartialRevert(IRecovery.Unauthorized.selector);
        spend(OWNER);
        vm.prank(NEW_KEY);
        vm.expectPartialRevert(IRecovery.RequestNotOpen.selector);
        account.complete(id);
    }

    function test_OwnerRotatesTheKey() external {
        completeAfter(DELAY, NEW_KEY, requestKey(OWNER));
        vm.assertEq(account.owner(), NEW_KEY);
    }

    function test_SecondRecovererOverrulesAStolenKey() external {
        vm.prank(GUARDIANS);
        account.suspend();
        uint256 id = requestKey(GUARDIANS);
        vm.prank(OWNER);
        account.object(id);
        vm.expectPartialRevert(IRecovery.RequestBlocked.selector);
        completeAfter(DELAY, NEW_KEY, id);
        vm.expectPartialRevert(IRecovery.AccountSuspended.selector);
        spend(OWNER);
        vm.prank(ADMIN);
        account.support(id);
        completeAfter(0, NEW_KEY, id);
        spend(NEW_KEY);
        vm.prank(GUARDIANS);
        account.suspend();
        vm.assertTrue(account.isSuspended());
    }

    function test_RepeatedObjectionsDelayASoleRecovererOnce() external {
        deploy(ADMIN, address(0), DISPUTE);
        vm.prank(ADMIN);
        account.suspend();
        uint256 id = requestKey(ADMIN);
        vm.prank(OWNER);
        account.object(id);
        vm.expectPartialRevert(IRecovery.TooEarly.selector);
        completeAfter(DELAY + DISPUTE - 1, NEW_KEY, id);
        vm.prank(OWNER);
        account.object(id);
        vm.expectPartialRevert(IRecovery.AccountSuspended.selector);
        spend(OWNER);
        completeAfter(1, NEW_KEY, id);
        vm.assertEq(account.owner(), NEW_KEY);
    }

    function test_StolenKeyCannotOutrunARecovery() external {
        vm.prank(OWNER);
        uint256 takeover = account.requestPolicy(IRecovery.Policy(STRANGER, address(0), 1, 0));
        vm.warp(START + DELAY - 1);
        uint256 id = requestKey(ADMIN);
        vm.expectPartialRevert(IRecovery.RequestBlocked.selector);
        completeAfter(1, OWNER, takeover);
        completeAfter(DELAY, NEW_KEY, id);
        vm.assertFalse(account.isOpen(takeover));
    }

    function test_SuspendedKeyCannotEscapeByRotating() external {
        uint256 id = requestKey(OWNER);
        vm.prank(ADMIN);
        account.suspend();
        vm.expectPartialRevert(IRecovery.RequestBlocked.selector);
        completeAfter(DELAY, NEW_KEY, id);
    }

    function test_OwnerAndGuardiansRemoveAHostileAdministrator() external {
        deploy(ADMIN, GUARDIANS, DISPUTE);
        vm.prank(ADMIN);
        account.suspend();
        uint256 theft = requestKey(ADMIN);
        vm.prank(GUARDIANS);
        account.object(theft);
        vm.prank(OWNER);
        uint256 removal = account.requestPolicy(IRecovery.Policy(address(0), GUARDIANS, DELAY, 0));
        vm.prank(ADMIN);
        account.object(removal);
        vm.prank(GUARDIANS);
        account.support(removal);
        vm.expectPartialRevert(IRecovery.RequestBlocked.selector);
        completeAfter(DELAY + DISPUTE, NEW_KEY, theft);
        completeAfter(0, OWNER, removal);
        spend(OWNER);
        vm.assertFalse(account.isOpen(theft));
        vm.expectPartialRevert(IRecovery.Unauthorized.selector);
        requestKey(ADMIN);
    }

    function test_SuspensionsEndAndCannotBeChained() external {
        vm.prank(ADMIN);
        account.suspend();
        vm.warp(START + 9 days - 1);
        vm.expectPartialRevert(IRecovery.AccountSuspended.selector);
        spend(OWNER);
        vm.warp(START + 9 days);
        spend(OWNER);
        vm.warp(START + 18 days - 1);
        vm.prank(ADMIN);
        vm.expectPartialRevert(IRecovery.TooEarly.selector);
        account.suspend();
        vm.warp(START + 18 days);
        vm.prank(ADMIN);
        account.suspend();
        vm.prank(GUARDIANS);
        vm.expectPartialRevert(IRecovery.NoChange.selector);
        account.liftSuspension();
        vm.prank(ADMIN);
        account.liftSuspension();
        spend(OWNER);
        vm.prank(ADMIN);
        vm.expectPartialRevert(IRecovery.TooEarly.selector);
        account.suspend();
    }

    function test_ReappointingARecovererDoesNotRestoreItsSuspension() external {
        vm.prank(ADMIN);
        account.suspend();
        setAdministrator(address(0));
        setAdministrator(ADMIN);
        spend(OWNER);
    }

    function test_AReappointedRecovererCanSuspendANewKey() external {
        vm.prank(ADMIN);
        account.suspend();
        setAdministrator(address(0));
        completeAfter(DELAY, NEW_KEY, requestKey(GUARDIANS));
        setAdministrator(ADMIN);
        vm.prank(ADMIN);
        account.suspend();
    }

    function test_ARemainingRecovererKeepsItsSuspension() external {
        vm.prank(GUARDIANS);
        account.suspend();
        setAdministrator(address(0));
        vm.assertTrue(account.isSuspended());
    }

    function test_UnfreezingNeedsARecoverer() external {
        setStatus(IRecovery.Status.Frozen);
        completeAfter(DELAY, NEW_KEY, requestKey(GUARDIANS));
        vm.expectPartialRevert(IRecovery.AccountFrozen.selector);
        spend(NEW_KEY);
        vm.prank(NEW_KEY);
        uint256 id = account.requestStatus(IRecovery.Status.Active);
        vm.expectPartialRevert(IRecovery.RequestBlocked.selector);
        completeAfter(DELAY, NEW_KEY, id);
        setStatus(IRecovery.Status.Active);
        spend(NEW_KEY);
    }

    function test_ClosingIsPermanentAndRejectsDeposits() external {
        (bool accepted,) = address(account).call{value: 1}("");
        vm.assertTrue(accepted);
        vm.assertTrue(account.onERC721Received(OWNER, OWNER, 1, "") == account.onERC721Received.selector);
        setStatus(IRecovery.Status.Closed);
        (accepted,) = address(account).call{value: 1}("");
        vm.assertFalse(accepted);
        vm.expectPartialRevert(IRecovery.AccountClosed.selector);
        spend(OWNER);
        vm.prank(ADMIN);
        vm.expectPartialRevert(IRecovery.AccountClosed.selector);
        account.requestStatus(IRecovery.Status.Active);
        vm.expectPartialRevert(IRecovery.AccountClosed.selector);
        account.onERC721Received(OWNER, OWNER, 1, "");
        vm.expectPartialRevert(IRecovery.AccountClosed.selector);
        account.onERC1155Received(OWNER, OWNER, 1, 1, "");
        vm.expectPartialRevert(IRecovery.AccountClosed.selector);
        account.onERC1155BatchReceived(OWNER, OWNER, new uint256[](0), new uint256[](0), "");
    }

    function test_RequestsEndByReplacementCancellationOrExpiry() external {
        uint256 replaced = requestKey(ADMIN);
        uint256 cancelled = requestKey(ADMIN);
        vm.prank(GUARDIANS);
        vm.expectPartialRevert(IRecovery.RequestNotOpen.selector);
        account.support(replaced);
        vm.prank(OWNER);
        vm.expectPartialRevert(IRecovery.Unauthorized.selector);
        account.cancel(cancelled);
        vm.prank(ADMIN);
        account.cancel(cancelled);
        vm.assertFalse(account.isOpen(cancelled));
        uint256 expired = requestKey(ADMIN);
        vm.expectPartialRevert(IRecovery.RequestNotOpen.selector);
        completeAfter(DELAY + 7 days, NEW_KEY, expired);
    }

    function test_OnlyOtherPartiesVote() external {
        uint256 id = requestKey(ADMIN);
        vm.prank(ADMIN);
        vm.expectPartialRevert(IRecovery.Unauthorized.selector);
        account.support(id);
        vm.prank(STRANGER);
        vm.expectPartialRevert(IRecovery.Unauthorized.selector);
        account.object(id);
        vm.prank(STRANGER);
        vm.expectPartialRevert(IRecovery.Unauthorized.selector);
        account.suspend();
    }

    function test_RejectsInvalidPolicies() external {
        vm.startPrank(OWNER);
        vm.expectPartialRevert(IRecovery.InvalidParties.selector);
        account.requestKey(ADMIN);
        vm.expectPartialRevert(IRecovery.InvalidParties.selector);
        account.requestKey(address(0));
        vm.expectPartialRevert(IRecovery.InvalidParties.selector);
        account.requestPolicy(IRecovery.Policy(ADMIN, ADMIN, 1, 0));
        vm.expectPartialRevert(IRecovery.InvalidParties.selector);
        account.requestPolicy(IRecovery.Policy(ADMIN, address(account), 1, 0));
        vm.expectPartialRevert(IRecovery.InvalidDelay.selector);
        account.requestPolicy(IRecovery.Policy(ADMIN, GUARDIANS, 0, 0));
        vm.expectPartialRevert(IRecovery.InvalidDelay.selector);
        account.requestPolicy(IRecovery.Policy(ADMIN, GUARDIANS, 1, 366 days));
    }

    function test_GuardiansActThroughACommittee() external {
        Committee.Member[] memory members = new Committee.Member[](2);
        members[0] = Committee.Member(address(this), 1);
        members[1] = Committee.Member(GUARDIANS, 1);
        Committee committee = new Committee(members, 2, 1 days);
        deploy(address(0), address(committee), 0);
        uint256 proposal = committee.propose(address(account), abi.encodeCall(account.requestKey, (NEW_KEY)));
        vm.prank(GUARDIANS);
        committee.approve(proposal);
        completeAfter(DELAY, NEW_KEY, abi.decode(committee.execute(proposal), (uint256)));
        vm.assertEq(account.owner(), NEW_KEY);
    }

    function deploy(address administrator, address guardians, uint32 disputeDelay) private {
        account = new RecoverableAccount(OWNER, IRecovery.Policy(administrator, guardians, DELAY, disputeDelay));
        vm.deal(address(account), 100);
    }

    function requestKey(address party) private returns (uint256) {
        vm.prank(party);
        return account.requestKey(NEW_KEY);
    }

    function setAdministrator(address administrator) private {
        vm.prank(GUARDIANS);
        uint256 id = account.requestPolicy(IRecovery.Policy(administrator, GUARDIANS, DELAY, 0));
        completeAfter(DELAY, GUARDIANS, id);
    }

    function setStatus(IRecovery.Status status) private {
        vm.prank(ADMIN);
        uint256 id = account.requestStatus(status);
        completeAfter(DELAY, ADMIN, id);
    }

    function completeAfter(uint256 wait, address caller, uint256 id) private {
        vm.warp(block.timestamp + wait);
        vm.prank(caller);
        account.complete(id);
    }

    function spend(address key) private {
        vm.prank(key);
        account.execute(STRANGER, 1, "");
    }
}
