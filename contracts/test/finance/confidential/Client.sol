// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {BuiltIn} from "../../../src/builtin/BuiltIn.sol";
import {ConfidentialToken as Token, HolderList} from "../../../src/finance/ConfidentialToken.sol";
import {EncryptedBalances} from "../../../src/finance/EncryptedBalances.sol";
import {actor} from "../../RandomWalk.sol";
import {Test} from "../../Test.sol";
import {Transparent, TransparentVerifier} from "./TransparentVerifier.sol";

uint8 constant TRANSFER = 3;
uint8 constant HOLD = 4;
uint8 constant WITHDRAW = 5;
uint8 constant SEIZE = 6;
uint256 constant ACTORS = 4;

struct Spend {
    uint8 operation;
    address from;
    address to;
    address settler;
    uint64 deadline;
    uint64 amount;
    uint64[] ids;
    string ref;
}

/// @notice Deploys a token with registered actors, reads its balances and proves operations. It does not share the
/// token's code for contexts. Its creator has all roles and owns the holder list.
contract Client is Test {
    HolderList public list = new HolderList(msg.sender);
    Token public token;
    uint64 private blinding;

    constructor() {
        vm.etch(address(BuiltIn.CONFIDENTIAL), type(TransparentVerifier).runtimeCode);
        token = new Token("Cash", "CASH", 2, msg.sender, list);
    }

    function start() external {
        vm.startPrank(msg.sender);
        token.grantRole(token.ISSUER_ROLE(), msg.sender);
        token.grantRole(token.COMPLIANCE_ROLE(), msg.sender);
        token.setAuditor(auditorKeyOf(1), proveAuditor(1));
        for (uint256 i = 0; i < ACTORS; i++) {
            list.setAdmitted(only(actor(i)), true);
        }
        vm.stopPrank();
        for (uint256 i = 0; i < ACTORS; i++) {
            vm.prank(actor(i));
            token.register(keyOf(actor(i)), proveAccount(actor(i)));
        }
    }

    function only(address account) public pure returns (address[] memory accounts) {
        accounts = new address[](1);
        accounts[0] = account;
    }

    function keyOf(address account) public pure returns (bytes32) {
        return bytes32(uint256(uint160(account)));
    }

    function auditorKeyOf(uint32 epoch) public pure returns (bytes32) {
        return bytes32(uint256(epoch) + 7);
    }

    function proveAccount(address account) public view returns (bytes memory) {
        bytes memory context = abi.encodePacked(uint8(1), account, new bytes(62));
        return abi.encode(keccak256(abi.encode(token, keyOf(account), context)));
    }

    function proveAuditor(uint32 epoch) public view returns (bytes memory) {
        bytes memory context = abi.encodePacked(uint8(2), new bytes(48), epoch, new bytes(30));
        return abi.encode(keccak256(abi.encode(token, auditorKeyOf(epoch), context)));
    }

    /// @dev Also checks that each bucket's auditor reads the same amount as its owner.
    function balanceOf(address account) external view returns (uint256 sum) {
        EncryptedBalances.Bucket[] memory buckets = token.bucketsOf(account, 0, type(uint256).max);
        for (uint256 i = 0; i < buckets.length; i++) {
            EncryptedBalances.Bucket memory bucket = buckets[i];
            uint256 amount = Transparent.decrypt(bucket.data, 0, keyOf(account), bucket.credits);
            vm.assertEq(Transparent.decrypt(bucket.data, 1, auditorKeyOf(bucket.epoch), bucket.credits), amount);
            sum += amount;
        }
    }

    /// @dev Returns up to 16 closed buckets and their sum. With `isOneEpoch`, they all have the first one's epoch.
    function closedBuckets(address account, bool isOneEpoch) external view returns (uint64[] memory ids, uint64 sum) {
        EncryptedBalances.Bucket[] memory buckets = token.bucketsOf(account, 0, 17);
        ids = new uint64[](16);
        uint256 count;
        uint32 epoch;
        for (uint256 i = 0; i < buckets.length && count < 16; i++) {
            if (buckets[i].isOpen || (isOneEpoch && count > 0 && buckets[i].epoch != epoch)) continue;
            epoch = buckets[i].epoch;
            ids[count++] = buckets[i].id;
            sum += uint64(Transparent.decrypt(buckets[i].data, 0, keyOf(account), buckets[i].credits));
        }
        assembly ("memory-safe") {
            mstore(ids, count)
        }
    }

    /// @dev Proves whatever it is given, including an open or repeated bucket and more than the balance.
    function prove(Spend memory spend) external returns (bytes memory) {
        (bytes memory buckets, uint32 epoch) = find(spend.from, spend.ids);
        if (spend.operation != SEIZE) epoch = token.auditorEpoch();
        bytes32 proof = keccak256(abi.encode(token, buckets, contextOf(spend, epoch)));
        if (spend.operation == SEIZE) return abi.encode(proof);
        uint256 balance = buckets.length == 0 ? 0 : Transparent.decrypt(buckets, 0, keyOf(spend.from), 65_536);
        bytes memory remainder;
        unchecked {
            remainder = encrypt(uint64(balance) - spend.amount, ++blinding, spend.from, epoch);
        }
        if (spend.operation == WITHDRAW) return abi.encode(remainder, proof);
        bytes memory keys = abi.encode(keyOf(spend.from), keyOf(spend.to), auditorKeyOf(epoch));
        bytes32[16] memory amount = abi.decode(Transparent.encrypt(spend.amount, ++blinding, keys), (bytes32[16]));
        bytes memory credit = encrypt(spend.amount, blinding, spend.to, epoch);
        bytes memory refund = encrypt(spend.amount, blinding, spend.from, epoch);
        return abi.encode(amount, remainder, credit, refund, proof);
    }

    function encodeCall(Spend memory s, bytes memory payload) external pure returns (bytes memory) {
        if (s.operation == TRANSFER) return abi.encodeCall(Token.confidentialTransfer, (s.to, s.ids, payload, s.ref));
        if (s.operation == WITHDRAW) return abi.encodeCall(Token.withdraw, (s.amount, s.ids, payload));
        if (s.operation == SEIZE) return abi.encodeCall(Token.seize, (s.from, s.to, s.amount, s.ids, payload, s.ref));
        return abi.encodeCall(Token.hold, (s.to, s.settler, s.deadline, s.ids, payload, s.ref));
    }

    function encrypt(uint64 amount, uint64 r, address owner, uint32 epoch) private pure returns (bytes memory) {
        return Transparent.encrypt(amount, r, abi.encode(keyOf(owner), auditorKeyOf(epoch)));
    }

    function find(address account, uint64[] memory ids) private view returns (bytes memory data, uint32 epoch) {
        EncryptedBalances.Bucket[] memory buckets = token.bucketsOf(account, 0, type(uint256).max);
        for (uint256 i = 0; i < ids.length; i++) {
            for (uint256 j = 0; j < buckets.length; j++) {
                if (buckets[j].id != ids[i]) continue;
                data = bytes.concat(data, buckets[j].data);
                if (epoch == 0) epoch = buckets[j].epoch;
            }
        }
    }

    function contextOf(Spend memory spend, uint32 epoch) private view returns (bytes memory context) {
        (, uint64 counter,) = token.accountOf(spend.from);
        context = abi.encodePacked(spend.operation, spend.from, spend.to, counter, epoch);
        context = abi.encodePacked(context, spend.settler, spend.deadline, uint16(bytes(spend.ref).length), spend.ref);
        for (uint256 i = 0; i < spend.ids.length; i++) {
            context = bytes.concat(context, bytes8(spend.ids[i]));
        }
    }
}
