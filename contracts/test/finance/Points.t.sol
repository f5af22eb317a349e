// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Ownable} from "@openzeppelin/contracts/access/Ownable.sol";
import {IERC20Errors} from "@openzeppelin/contracts/interfaces/draft-IERC6093.sol";
import {Points} from "../../src/finance/Points.sol";
import {InvariantTest, Test} from "../Test.sol";

contract PointsTest is Test {
    address private constant AIRLINE = address(0xA1);
    address private constant HOTEL = address(0xA2);
    Points private points;

    function setUp() public {
        points = new Points("Miles", "MI", address(this));
        points.setIssuer(AIRLINE, true, 1000);
        points.setIssuer(HOTEL, true, 1000);
        vm.prank(AIRLINE);
        points.issue(address(this), 600, "first");
    }

    function positionOf(address issuer) private view returns (int256 position) {
        (,, position) = points.issuers(issuer);
    }

    function test_OnlyTheOwnerSetsIssuers() public {
        vm.prank(HOTEL);
        vm.expectPartialRevert(Ownable.OwnableUnauthorizedAccount.selector);
        points.setIssuer(HOTEL, true, 2000);
    }

    function test_TheOwnerCannotRenounce() public {
        vm.expectRevert(Points.OwnerRequired.selector);
        points.renounceOwnership();
    }

    function test_TheLimitIsInclusive() public {
        vm.startPrank(AIRLINE);
        points.issue(address(this), 400, "second");
        vm.expectRevert(abi.encodeWithSelector(Points.LimitExceeded.selector, 1001, 1000));
        points.issue(address(this), 1, "third");
    }

    function test_AnOrderEarnsOncePerIssuer() public {
        vm.prank(AIRLINE);
        vm.expectPartialRevert(Points.AlreadyIssued.selector);
        points.issue(address(this), 1, "first");
        vm.prank(HOTEL);
        points.issue(address(this), 1, "first");
        vm.assertEq(points.balanceOf(address(this)), 601);
    }

    function test_ASuspendedIssuerCanOnlySettle() public {
        points.redeem(HOTEL, 100, "room");
        points.setIssuer(HOTEL, false, 1000);
        vm.expectPartialRevert(Points.NotActiveIssuer.selector);
        points.redeem(HOTEL, 1, "room");
        vm.startPrank(HOTEL);
        vm.expectPartialRevert(Points.NotActiveIssuer.selector);
        points.issue(HOTEL, 1, "second");
        points.confirmSettlement(AIRLINE, 100);
        vm.assertEq(positionOf(AIRLINE), 500);
    }

    function test_RedeemingNeedsPoints() public {
        vm.expectPartialRevert(IERC20Errors.ERC20InsufficientBalance.selector);
        points.redeem(HOTEL, 601, "room");
        vm.expectRevert(Points.ZeroAmount.selector);
        points.redeem(HOTEL, 0, "room");
    }

    function test_ASettlementNeedsBothADebtAndAClaim() public {
        points.redeem(HOTEL, 100, "room");
        vm.prank(AIRLINE);
        vm.expectPartialRevert(Points.SettlementTooLarge.selector);
        points.confirmSettlement(AIRLINE, 1);
        vm.startPrank(HOTEL);
        vm.expectPartialRevert(Points.SettlementTooLarge.selector);
        points.confirmSettlement(AIRLINE, 101);
        vm.expectPartialRevert(Points.SettlementTooLarge.selector);
        points.confirmSettlement(address(this), 1);
    }

    function testFuzz_SettlementMovesBothPositions(uint256 spent, uint256 paid) public {
        spent = bound(spent, 1, 600);
        paid = bound(paid, 1, spent);
        points.redeem(HOTEL, spent, "room");
        vm.expectEmit(address(points));
        emit Points.Settled(AIRLINE, HOTEL, paid);
        vm.prank(HOTEL);
        points.confirmSettlement(AIRLINE, paid);
        vm.assertEq(positionOf(AIRLINE), int256(600 - paid));
        vm.assertEq(positionOf(HOTEL), -int256(spent - paid));
    }
}

contract PointsHandler is Test {
    Points public points = new Points("Miles", "MI", address(this));
    uint256 public settlements;
    uint256 private orders;

    constructor() {
        for (uint256 i = 0; i < 3; i++) {
            points.setIssuer(issuer(i), true, uint128(i * 1000));
        }
    }

    function issuer(uint256 seed) private pure returns (address) {
        return address(uint160(0xA0 + seed % 3));
    }

    function issue(uint256 seed, uint256 amount) external {
        vm.prank(issuer(seed));
        points.issue(address(this), bound(amount, 100, 700), bytes32(++orders));
    }

    function redeem(uint256 seed, uint256 amount) external {
        points.redeem(issuer(seed), bound(amount, 50, 300), "");
    }

    function settle(uint256 amount) external {
        for (uint256 pair = 0; pair < 9; pair++) {
            vm.prank(issuer(pair));
            try points.confirmSettlement(issuer(pair / 3), bound(amount, 1, 50)) {
                settlements++;
            } catch {}
        }
    }
}

contract PointsInvariantTest is InvariantTest {
    PointsHandler private handler;

    function setUp() public {
        handler = new PointsHandler();
        targets.push(address(handler));
    }

    function test_TheHandlerReachesSettlement() public {
        handler.issue(1, 0);
        handler.redeem(0, 0);
        handler.settle(0);
        vm.assertEq(handler.settlements(), 1);
    }

    function invariant_PositionsAreWithinLimitsAndAddUpToTheSupply() public view {
        int256 sum;
        for (uint160 i = 0; i < 3; i++) {
            (, uint256 limit, int256 position) = handler.points().issuers(address(0xA0 + i));
            vm.assertTrue(position <= int256(limit));
            sum += position;
        }
        vm.assertEq(sum, int256(handler.points().totalSupply()));
    }
}
