// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {BuiltIn, IAccountManager} from "../../src/builtin/BuiltIn.sol";
import {ProgrammableMock} from "../../src/builtin/mocks/ProgrammableMock.sol";
import {FrozenAccounts} from "../../src/finance/FrozenAccounts.sol";
import {HolderList} from "../../src/finance/HolderList.sol";
import {Points} from "../../src/finance/Points.sol";
import {Receivables} from "../../src/finance/Receivables.sol";
import {RegulatedToken} from "../../src/finance/RegulatedToken.sol";
import {Test} from "../Test.sol";

// The test contract spends what HOLDER approved before the committee froze it.
contract FrozenAccountsTest is Test {
    address private constant HOLDER = address(0xA1);
    address private constant PAYEE = address(0xB0);
    ProgrammableMock private manager = ProgrammableMock(address(BuiltIn.ACCOUNT_MANAGER));

    function setUp() public {
        vm.etch(address(manager), type(ProgrammableMock).runtimeCode);
    }

    function test_RegulatedToken() public {
        HolderList list = new HolderList(address(this));
        address[] memory holders = new address[](2);
        holders[0] = HOLDER;
        holders[1] = PAYEE;
        list.setAdmitted(holders, true);
        RegulatedToken token = new RegulatedToken("Euro", "EUR", 2, address(this), list);
        token.grantRole(token.ISSUER_ROLE(), address(this));
        token.mint(HOLDER, 100, "");
        vm.prank(HOLDER);
        token.approve(address(this), 100);
        _checkDraw(address(token), abi.encodeCall(token.transferFrom, (HOLDER, PAYEE, 1)));
        _checkDraw(address(token), abi.encodeCall(token.redeem, (HOLDER, 1, "")));
    }

    function test_Points() public {
        Points points = new Points("Miles", "MI", address(this));
        points.setIssuer(address(this), true, 100);
        points.issue(HOLDER, 100, "order");
        vm.prank(HOLDER);
        points.approve(address(this), 100);
        _checkDraw(address(points), abi.encodeCall(points.transferFrom, (HOLDER, PAYEE, 1)));
    }

    function test_Receivables() public {
        Receivables invoices = new Receivables(new Points("Cash", "C", address(this)), "");
        vm.prank(HOLDER);
        invoices.submit(address(this), 100, uint64(block.timestamp + 1 days), "A");
        invoices.accept(1);
        vm.prank(HOLDER);
        invoices.setApprovalForAll(address(this), true);
        _checkDraw(address(invoices), abi.encodeCall(invoices.safeTransferFrom, (HOLDER, PAYEE, 1, 1, "")));
    }

    // The statuses are abolished, frozen and normal.
    function _checkDraw(address token, bytes memory draw) private {
        for (uint256 i = 0; i < 3; ++i) {
            manager.mockReturn(abi.encodeCall(IAccountManager.getAccountStatus, (HOLDER)), abi.encode(2 - i));
            // solhint-disable-next-line avoid-low-level-calls
            (bool success, bytes memory result) = token.call(draw);
            vm.assertEq(success, i == 2);
            if (!success) vm.assertTrue(bytes4(result) == FrozenAccounts.FrozenByCommittee.selector);
        }
    }
}
