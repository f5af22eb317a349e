// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {IAccessControl} from "@openzeppelin/contracts/access/IAccessControl.sol";
import {Ownable} from "@openzeppelin/contracts/access/Ownable.sol";
import {IERC20Errors} from "@openzeppelin/contracts/interfaces/draft-IERC6093.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Pausable} from "@openzeppelin/contracts/utils/Pausable.sol";
import {HolderList, RegulatedToken as Token} from "../../src/finance/RegulatedToken.sol";
import {Test, Vm} from "../Test.sol";

contract RegulatedTokenTest is Test {
    address private constant ISSUER = address(0x15);
    address private constant OFFICER = address(0xC0);
    address private constant ALICE = address(0xA1);
    address private constant BOB = address(0xB0);
    address private constant SPENDER = address(0x59);
    bytes4 private constant NO_ROLE = IAccessControl.AccessControlUnauthorizedAccount.selector;
    HolderList private list;
    Token private token;

    function setUp() public {
        list = new HolderList(address(this));
        token = new Token("Euro", "EUR", 2, address(this), list);
        token.grantRole(token.ISSUER_ROLE(), ISSUER);
        token.grantRole(token.COMPLIANCE_ROLE(), OFFICER);
        admit(ALICE, true);
        admit(BOB, true);
        send(ISSUER, abi.encodeCall(token.mint, (ALICE, 100, "")));
        send(ALICE, abi.encodeCall(token.approve, (SPENDER, 50)));
        send(ALICE, abi.encodeCall(token.approve, (ISSUER, 50)));
    }

    function test_TheConstructorNeedsAnAdministratorAndAList() public {
        vm.expectRevert(Token.AdminRequired.selector);
        new Token("", "", 0, address(0), list);
        vm.expectPartialRevert(Token.InvalidHolderList.selector);
        new Token("", "", 0, ALICE, HolderList(BOB));
        vm.assertEq(token.decimals(), 2);
    }

    function test_OnlyItsPermanentOwnerChangesTheList() public {
        vm.expectRevert(HolderList.OwnerRequired.selector);
        list.renounceOwnership();
        vm.prank(ALICE);
        vm.expectPartialRevert(Ownable.OwnableUnauthorizedAccount.selector);
        list.setAdmitted(new address[](1), true);
    }

    function test_EachRoleHasOnlyItsOwnPowers() public {
        address[2] memory notIssuers = [address(this), OFFICER];
        address[2] memory notOfficers = [address(this), ISSUER];
        for (uint256 i = 0; i < 2; i++) {
            rejects(notIssuers[i], abi.encodeCall(token.mint, (ALICE, 1, "")), NO_ROLE);
            rejects(notIssuers[i], abi.encodeCall(token.redeem, (ALICE, 0, "")), NO_ROLE);
            rejects(notOfficers[i], abi.encodeCall(token.setFrozen, (ALICE, true, "")), NO_ROLE);
            rejects(notOfficers[i], abi.encodeCall(token.pause, ()), NO_ROLE);
            rejects(notOfficers[i], abi.encodeCall(token.unpause, ()), NO_ROLE);
            rejects(notOfficers[i], abi.encodeCall(token.forceTransfer, (ALICE, BOB, 1, "order")), NO_ROLE);
        }
    }

    function test_AFrozenAccountCanUseNoRole() public {
        token.grantRole(token.COMPLIANCE_ROLE(), ISSUER);
        send(OFFICER, abi.encodeCall(token.setFrozen, (ISSUER, true, "stolen")));
        token.grantRole(token.DEFAULT_ADMIN_ROLE(), ISSUER);
        bytes[8] memory calls = [
            abi.encodeCall(token.mint, (ALICE, 1, "")),
            abi.encodeCall(token.redeem, (ALICE, 1, "")),
            abi.encodeCall(token.setFrozen, (ISSUER, false, "")),
            abi.encodeCall(token.pause, ()),
            abi.encodeCall(token.unpause, ()),
            abi.encodeCall(token.forceTransfer, (ALICE, BOB, 1, "order")),
            abi.encodeCall(token.grantRole, (token.ISSUER_ROLE(), BOB)),
            abi.encodeCall(token.revokeRole, (token.COMPLIANCE_ROLE(), OFFICER))
        ];
        for (uint256 i = 0; i < calls.length; i++) {
            rejects(ISSUER, calls[i], Token.AccountFrozen.selector);
        }
    }

    function test_ComplianceCannotFreezeTheAdministrator() public {
        rejects(OFFICER, abi.encodeCall(token.setFrozen, (address(this), true, "")), Token.CannotFreezeAdmin.selector);
    }

    function test_MyBalanceIsTheCallersBalance() public {
        vm.assertEq(token.myBalance(), 0);
        vm.prank(ALICE);
        vm.assertEq(token.myBalance(), 100);
    }

    function test_AReferenceFollowsItsTransfer() public {
        expectPayment(address(0), BOB);
        send(ISSUER, abi.encodeCall(token.mint, (BOB, 5, "INV-1")));
        expectPayment(ALICE, BOB);
        send(ALICE, abi.encodeCall(token.transferWithReference, (BOB, 5, "INV-1")));
        expectPayment(ALICE, BOB);
        send(SPENDER, abi.encodeCall(token.transferFromWithReference, (ALICE, BOB, 5, "INV-1")));
        expectPayment(ALICE, address(0));
        send(ISSUER, abi.encodeCall(token.redeem, (ALICE, 5, "INV-1")));
        expectPayment(ALICE, BOB);
        send(ALICE, once(BOB, 5, "INV-1"));
    }

    // The export takes a payment's reference from the log directly after its `Transfer`.
    function test_ABatchEmitsTheSameLogsAsTransfersWithReferences() public {
        vm.recordLogs();
        send(ALICE, abi.encodeCall(token.transferWithReference, (BOB, 1, "A")));
        send(ALICE, abi.encodeCall(token.transferWithReference, (ALICE, 2, "B")));
        Vm.Log[] memory expected = vm.getRecordedLogs();
        vm.assertEq(expected.length, 6);
        send(ALICE, batch(Token.Payment(BOB, 1, "A"), Token.Payment(ALICE, 2, "B")));
        vm.assertEq(keccak256(abi.encode(vm.getRecordedLogs())), keccak256(abi.encode(expected)));
    }

    function test_AnIdIsPaidOnceWhateverTheRecipientAndAmount() public {
        vm.assertFalse(token.isPaid(ALICE, "A"));
        send(ALICE, once(BOB, 5, "A"));
        vm.assertTrue(token.isPaid(ALICE, "A"));
        rejectsDuplicate(once(BOB, 5, "A"), "A");
        rejectsDuplicate(once(ALICE, 6, "A"), "A");
        vm.assertEq(token.balanceOf(BOB), 5);
    }

    function test_ARetryIsADuplicateEvenIfThePayerCanNoLongerPay() public {
        send(ALICE, once(BOB, 100, "A"));
        admit(ALICE, false);
        send(OFFICER, abi.encodeCall(token.setFrozen, (ALICE, true, "")));
        send(OFFICER, abi.encodeCall(token.pause, ()));
        rejectsDuplicate(once(BOB, 100, "A"), "A");
    }

    function test_EachPayerHasItsOwnIds() public {
        send(BOB, once(ALICE, 0, "A"));
        send(SPENDER, abi.encodeCall(token.transferFromWithReference, (ALICE, BOB, 1, "A")));
        vm.assertFalse(token.isPaid(ALICE, "A"));
        send(ALICE, once(BOB, 5, "A"));
    }

    function test_AFailedPaymentDoesNotUseUpItsId() public {
        rejects(ALICE, once(BOB, 101, "A"), IERC20Errors.ERC20InsufficientBalance.selector);
        send(ALICE, once(BOB, 100, "A"));
    }

    function test_AnIdHasFrom1To140Bytes() public {
        Token.Payment memory valid = Token.Payment(BOB, 1, "A");
        string memory long = string(new bytes(141));
        rejects(ALICE, once(BOB, 1, ""), Token.IdRequired.selector);
        rejects(ALICE, batch(valid, Token.Payment(BOB, 1, "")), Token.IdRequired.selector);
        rejects(ALICE, once(BOB, 1, long), Token.TextTooLong.selector);
        rejects(ALICE, batch(valid, Token.Payment(BOB, 1, long)), Token.TextTooLong.selector);
        send(ALICE, once(BOB, 1, string(new bytes(140))));
    }

    function test_ABatchSharesItsIdsWithSinglePaymentsAndIsAtomic() public {
        send(ALICE, once(BOB, 1, "A"));
        Token.Payment memory fresh = Token.Payment(BOB, 2, "B");
        rejectsDuplicate(batch(fresh, Token.Payment(BOB, 1, "A")), "A");
        rejectsDuplicate(batch(fresh, fresh), "B");
        rejects(ALICE, batch(fresh, Token.Payment(SPENDER, 1, "C")), Token.NotAdmitted.selector);
        vm.assertEq(token.balanceOf(BOB), 1);
        send(ALICE, batch(fresh, Token.Payment(BOB, 4, "C")));
        rejectsDuplicate(once(BOB, 4, "C"), "C");
        vm.assertEq(token.balanceOf(BOB), 7);
    }

    function test_ABatchHasFrom1To256Payments() public {
        rejects(ALICE, batchOfSize(0), Token.InvalidBatchSize.selector);
        rejects(ALICE, batchOfSize(257), Token.InvalidBatchSize.selector);
        send(ALICE, batchOfSize(256));
    }

    // Each seed picks a payer and two of eight IDs. An ID's amount is its own bit, so a sum shows which IDs were paid.
    function testFuzz_RandomRetriesPayEachIdAtMostOnce(uint8[12] memory seeds) public {
        address[2] memory payers = [ALICE, BOB];
        uint256[2] memory paid;
        admit(SPENDER, true);
        send(ISSUER, abi.encodeCall(token.mint, (ALICE, 900, "")));
        send(ISSUER, abi.encodeCall(token.mint, (BOB, 1000, "")));
        for (uint256 i = 0; i < seeds.length; i++) {
            uint256 payer = seeds[i] % 2;
            Token.Payment memory first = paymentOfBit((seeds[i] >> 2) % 8);
            Token.Payment memory second = paymentOfBit(seeds[i] >> 5);
            bool isBatch = seeds[i] & 2 != 0;
            uint256 bits = isBatch ? first.amount | second.amount : first.amount;
            bytes memory data = isBatch ? batch(first, second) : once(first.to, first.amount, first.id);
            if (paid[payer] & bits != 0 || (isBatch && first.amount == second.amount)) {
                rejects(payers[payer], data, Token.DuplicateId.selector);
            } else {
                send(payers[payer], data);
                paid[payer] |= bits;
            }
            vm.assertEq(token.balanceOf(payers[payer]), 1000 - paid[payer]);
            vm.assertEq(token.isPaid(payers[payer], first.id), paid[payer] & first.amount != 0);
        }
    }

    function test_TextsHaveAtMost140Bytes() public {
        string memory long = string(new bytes(141));
        rejects(ALICE, abi.encodeCall(token.transferWithReference, (BOB, 1, long)), Token.TextTooLong.selector);
        rejects(OFFICER, abi.encodeCall(token.setFrozen, (BOB, true, long)), Token.TextTooLong.selector);
        rejects(OFFICER, abi.encodeCall(token.forceTransfer, (ALICE, BOB, 1, long)), Token.TextTooLong.selector);
        send(ALICE, abi.encodeCall(token.transferWithReference, (BOB, 1, string(new bytes(140)))));
    }

    function test_AnIssuerRedeemsOnlyItsOwnOrApprovedTokens() public {
        bytes4 expected = IERC20Errors.ERC20InsufficientAllowance.selector;
        rejects(ISSUER, abi.encodeCall(token.redeem, (ALICE, 51, "")), expected);
        admit(ISSUER, true);
        send(ALICE, abi.encodeCall(token.transfer, (ISSUER, 60)));
        send(ISSUER, abi.encodeCall(token.redeem, (ISSUER, 60, "")));
        vm.assertEq(token.totalSupply(), 40);
    }

    function test_EvenAPaymentOfZeroNeedsAnAllowance() public {
        bytes4 expected = IERC20Errors.ERC20InsufficientAllowance.selector;
        rejects(SPENDER, abi.encodeCall(token.transferFromWithReference, (BOB, ALICE, 0, "INV-1")), expected);
        rejects(SPENDER, abi.encodeCall(token.transferFrom, (BOB, ALICE, 0)), expected);
        rejects(ISSUER, abi.encodeCall(token.redeem, (BOB, 0, "INV-1")), expected);
        send(SPENDER, abi.encodeCall(token.transferFrom, (ALICE, BOB, 0)));
    }

    function test_ARemovedAccountCannotSendOrReceive() public {
        admit(ALICE, false);
        checkAliceIsBlocked(Token.NotAdmitted.selector);
    }

    function test_AFrozenAccountCannotSendOrReceiveUntilItIsUnfrozen() public {
        send(OFFICER, abi.encodeCall(token.setFrozen, (ALICE, true, "order")));
        checkAliceIsBlocked(Token.AccountFrozen.selector);
        send(OFFICER, abi.encodeCall(token.setFrozen, (ALICE, false, "")));
        send(ALICE, abi.encodeCall(token.transfer, (BOB, 1)));
    }

    function test_AFrozenSpenderCannotUseItsAllowance() public {
        send(OFFICER, abi.encodeCall(token.setFrozen, (SPENDER, true, "")));
        rejects(SPENDER, abi.encodeCall(token.transferFrom, (ALICE, BOB, 1)), Token.AccountFrozen.selector);
    }

    function test_APauseStopsPaymentsUntilItEnds() public {
        send(OFFICER, abi.encodeCall(token.pause, ()));
        checkAliceIsBlocked(Pausable.EnforcedPause.selector);
        send(OFFICER, abi.encodeCall(token.unpause, ()));
        send(ALICE, abi.encodeCall(token.transfer, (BOB, 1)));
    }

    function test_AForcedTransferOverridesRemovalFreezingAndPausing() public {
        admit(ALICE, false);
        send(OFFICER, abi.encodeCall(token.setFrozen, (ALICE, true, "")));
        send(OFFICER, abi.encodeCall(token.pause, ()));
        vm.expectEmit(address(token));
        emit Token.ForcedTransfer(ALICE, BOB, 70, "order");
        send(OFFICER, abi.encodeCall(token.forceTransfer, (ALICE, BOB, 70, "order")));
        vm.assertEq(token.balanceOf(BOB), 70);
    }

    function test_AForcedTransferNeedsAReasonAndCannotMintOrBurn() public {
        admit(address(0), true);
        bytes4 invalidSender = IERC20Errors.ERC20InvalidSender.selector;
        rejects(OFFICER, abi.encodeCall(token.forceTransfer, (address(0), BOB, 1, "order")), invalidSender);
        rejects(OFFICER, abi.encodeCall(token.forceTransfer, (ALICE, address(0), 1, "x")), Token.NotAdmitted.selector);
        rejects(OFFICER, abi.encodeCall(token.forceTransfer, (ALICE, SPENDER, 1, "x")), Token.NotAdmitted.selector);
        rejects(OFFICER, abi.encodeCall(token.forceTransfer, (ALICE, BOB, 1, "")), Token.ReasonRequired.selector);
    }

    function checkAliceIsBlocked(bytes4 expected) private {
        rejects(ALICE, abi.encodeCall(token.transfer, (BOB, 1)), expected);
        rejects(BOB, abi.encodeCall(token.transfer, (ALICE, 0)), expected);
        rejects(SPENDER, abi.encodeCall(token.transferFrom, (ALICE, BOB, 1)), expected);
        rejects(ISSUER, abi.encodeCall(token.mint, (ALICE, 1, "")), expected);
        rejects(ISSUER, abi.encodeCall(token.redeem, (ALICE, 1, "")), expected);
        rejects(ALICE, once(BOB, 1, "A"), expected);
        rejects(BOB, once(ALICE, 0, "A"), expected);
        rejects(ALICE, batchOfSize(1), expected);
        rejects(BOB, batch(Token.Payment(BOB, 0, "A"), Token.Payment(ALICE, 0, "B")), expected);
    }

    function once(address to, uint256 amount, string memory id) private pure returns (bytes memory) {
        return abi.encodeCall(Token.transferOnce, (to, amount, id));
    }

    function batch(Token.Payment memory first, Token.Payment memory second) private pure returns (bytes memory) {
        Token.Payment[] memory payments = new Token.Payment[](2);
        payments[0] = first;
        payments[1] = second;
        return abi.encodeCall(Token.transferOnceBatch, (payments));
    }

    function batchOfSize(uint256 size) private pure returns (bytes memory) {
        Token.Payment[] memory payments = new Token.Payment[](size);
        for (uint256 i = 0; i < size; i++) {
            payments[i] = Token.Payment(BOB, 0, string(abi.encode(i)));
        }
        return abi.encodeCall(Token.transferOnceBatch, (payments));
    }

    function paymentOfBit(uint256 bit) private pure returns (Token.Payment memory) {
        return Token.Payment(SPENDER, 1 << bit, string(abi.encode(bit)));
    }

    function rejectsDuplicate(bytes memory data, string memory id) private {
        vm.prank(ALICE);
        (bool succeeded, bytes memory result) = address(token).call(data);
        vm.assertFalse(succeeded);
        vm.assertEq(keccak256(result), keccak256(abi.encodeWithSelector(Token.DuplicateId.selector, id)));
    }

    function expectPayment(address from, address to) private {
        vm.expectEmit(address(token));
        emit IERC20.Transfer(from, to, 5);
        vm.expectEmit(address(token));
        emit Token.PaymentReference("INV-1");
        vm.expectEmit(address(token));
        emit Token.ReferencedTransfer(from, to, 5, "INV-1");
    }

    function admit(address account, bool admitted) private {
        address[] memory accounts = new address[](1);
        accounts[0] = account;
        list.setAdmitted(accounts, admitted);
    }

    function send(address caller, bytes memory data) private {
        vm.prank(caller);
        (bool succeeded,) = address(token).call(data);
        vm.assertTrue(succeeded);
    }

    function rejects(address caller, bytes memory data, bytes4 expected) private {
        vm.prank(caller);
        (bool succeeded, bytes memory result) = address(token).call(data);
        vm.assertFalse(succeeded);
        vm.assertEq(bytes32(bytes4(result)), bytes32(expected));
    }
}
