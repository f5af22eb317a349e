// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {BuiltIn} from "../../../src/builtin/BuiltIn.sol";
import {ConfidentialToken as Token} from "../../../src/finance/ConfidentialToken.sol";
import {EncryptedBalances} from "../../../src/finance/EncryptedBalances.sol";
import {actor, RandomWalk, walk} from "../../RandomWalk.sol";
import {Test} from "../../Test.sol";
import {ACTORS, Client, HOLD, SEIZE, Spend, TRANSFER, WITHDRAW} from "./Client.sol";
import {Transparent, TransparentVerifier} from "./TransparentVerifier.sol";

/// @notice Predicts from a plaintext model whether each random operation succeeds, and the balances afterwards.
/// A spend is proven in one step and sent in a later one, so credits, freezes and rotations happen in between.
contract ConservationHandler is RandomWalk {
    struct Holder {
        uint256 publicBalance;
        uint256 hiddenBalance;
        bool isFrozen;
        bool isRemoved;
        Spend spend;
        bytes pending;
        bool isPendingValid;
    }

    struct Held {
        uint256 id;
        address from;
        address to;
        uint64 deadline;
        uint64 amount;
    }

    address private constant SETTLER = address(0x5E77);
    Client private client = new Client();
    Token private token = client.token();
    mapping(address => Holder) private holders;
    Held[] private holds;
    uint256 private lastHoldId;
    uint32 private epoch = 1;
    uint64 private time = 1_800_000_000;
    bool private isPaused;

    function start() external {
        client.start();
        vm.warp(time);
        for (uint256 i = 0; i < ACTORS; i++) {
            holders[actor(i)].publicBalance = 1 << 61;
            token.mint(actor(i), 1 << 61, "");
        }
    }

    function checkAll() external view {
        for (uint256 i = 0; i < ACTORS; i++) {
            check(actor(i));
        }
    }

    function act() internal override {
        address account = pickActor(ACTORS);
        uint256 choice = pick(20);
        if (choice < 3) deposit(account);
        else if (choice < 6) vm.assertTrue(tryAs(account, address(token), abi.encodeCall(Token.seal, ())));
        else if (choice < 15 && holders[account].pending.length == 0) prove(account);
        else if (choice < 15) submit(account);
        else if (choice < 17) endHold();
        else if (choice < 18) seize(account);
        else administer(account);
        checkPool();
    }

    function deposit(address account) private {
        Holder storage holder = holders[account];
        uint64 amount = uint64(pick((holder.publicBalance >> pick(60)) + 1));
        if (!attempt("deposit", account, abi.encodeCall(Token.deposit, (amount)), canPay(account, account))) return;
        holder.publicBalance -= amount;
        holder.hiddenBalance += amount;
        check(account);
    }

    function prove(address account) private {
        (uint64[] memory ids, uint64 sum) = client.closedBuckets(account, false);
        if (ids.length == 0) return deposit(account);
        uint64 amount = pick(10) == 0 ? sum + uint64(pick(2)) : uint64(pick(sum + 1));
        Spend memory spend = Spend(uint8(TRANSFER + pick(3)), account, address(0), address(0), 0, amount, ids, "");
        if (spend.operation != WITHDRAW) spend.to = pickActor(ACTORS);
        if (spend.operation == HOLD) (spend.settler, spend.deadline) = (SETTLER, time + uint64(pick(8)));
        Holder storage holder = holders[account];
        holder.spend = spend;
        holder.pending = client.encodeCall(spend, client.prove(spend));
        holder.isPendingValid = amount <= sum;
        if (pick(2) == 0) submit(account);
    }

    function submit(address account) private {
        Holder storage holder = holders[account];
        Spend memory spend = holder.spend;
        bytes memory data = holder.pending;
        delete holder.pending;
        bool isValid = holder.isPendingValid && canPay(account, spend.operation == WITHDRAW ? account : spend.to)
            && (spend.operation != HOLD || time <= spend.deadline);
        if (!attempt(["transfer", "hold", "withdraw"][spend.operation - TRANSFER], account, data, isValid)) {
            reached["rejected spend"]++;
            return;
        }
        holder.hiddenBalance -= spend.amount;
        if (spend.operation == TRANSFER) holders[spend.to].hiddenBalance += spend.amount;
        else if (spend.operation == WITHDRAW) holder.publicBalance += spend.amount;
        else holds.push(Held(++lastHoldId, account, spend.to, spend.deadline, spend.amount));
        check(account);
    }

    function endHold() private {
        if (holds.length == 0) return administer(pickActor(ACTORS));
        uint256 index = pick(holds.length);
        Held memory held = holds[index];
        address caller = [SETTLER, SETTLER, SETTLER, held.from, address(this)][pick(5)];
        address payee = held.to;
        if (pick(3) != 0) {
            bool isValid = caller == SETTLER && time <= held.deadline && canPay(held.from, held.to);
            if (!attempt("release", caller, abi.encodeCall(Token.release, (held.id)), isValid)) return;
        } else {
            bool isValid =
                caller == SETTLER || time > held.deadline || (caller == address(this) && holders[held.from].isFrozen);
            if (!attempt("cancel", caller, abi.encodeCall(Token.cancel, (held.id)), isValid)) return;
            payee = held.from;
        }
        holders[payee].hiddenBalance += held.amount;
        holds[index] = holds[holds.length - 1];
        holds.pop();
        check(payee);
    }

    function seize(address account) private {
        Holder storage holder = holders[account];
        if (pick(2) == 0) setFrozen(account, true);
        attempt("seal frozen", address(this), abi.encodeCall(Token.sealFrozen, (account)), holder.isFrozen);
        (uint64[] memory ids, uint64 sum) = client.closedBuckets(account, true);
        Spend memory spend = Spend(SEIZE, account, pickActor(ACTORS), address(0), 0, sum, ids, "order");
        bool isValid = holder.isFrozen && ids.length > 0 && !holders[spend.to].isRemoved;
        if (attempt("seize", address(this), client.encodeCall(spend, client.prove(spend)), isValid)) {
            holder.hiddenBalance -= sum;
            holders[spend.to].publicBalance += sum;
            if (overlaps(ids, holder.spend.ids)) holder.isPendingValid = false;
            check(account);
        }
        if (pick(4) != 0) setFrozen(account, false);
    }

    function administer(address account) private {
        isPaused = pick(16) == 0;
        if (isPaused != token.paused()) isPaused ? token.pause() : token.unpause();
        setFrozen(account, pick(10) == 0);
        holders[account].isRemoved = pick(12) == 0;
        client.list().setAdmitted(client.only(account), !holders[account].isRemoved);
        if (pick(4) == 0) vm.warp(++time);
        if (pick(6) != 0) return;
        epoch++;
        token.setAuditor(client.auditorKeyOf(epoch), client.proveAuditor(epoch));
        if (holds.length > 0) reached["rotation with a hold"]++;
        for (uint256 i = 0; i < ACTORS; i++) {
            holders[actor(i)].isPendingValid = false;
        }
    }

    function setFrozen(address account, bool isFrozen) private {
        holders[account].isFrozen = isFrozen;
        token.setFrozen(account, isFrozen, "");
    }

    function attempt(string memory name, address caller, bytes memory data, bool isValid) private returns (bool) {
        require(tryAs(caller, address(token), data) == isValid, string.concat("the model disagrees on ", name));
        if (isValid) reached[name]++;
        return isValid;
    }

    function canPay(address from, address to) private view returns (bool) {
        if (holders[from].isFrozen || holders[from].isRemoved) return false;
        return !isPaused && !holders[to].isFrozen && !holders[to].isRemoved;
    }

    function overlaps(uint64[] memory first, uint64[] memory second) private pure returns (bool) {
        for (uint256 i = 0; i < first.length * second.length; i++) {
            if (first[i % first.length] == second[i / first.length]) return true;
        }
        return false;
    }

    function check(address account) private view {
        vm.assertEq(client.balanceOf(account), holders[account].hiddenBalance);
        vm.assertEq(token.balanceOf(account), holders[account].publicBalance);
    }

    function checkPool() private view {
        uint256 sum;
        for (uint256 i = 0; i < ACTORS; i++) {
            sum += holders[actor(i)].hiddenBalance;
        }
        for (uint256 i = 0; i < holds.length; i++) {
            sum += holds[i].amount;
        }
        vm.assertEq(token.balanceOf(address(token)), sum);
        vm.assertEq(token.holdCount(), holds.length);
        vm.assertEq(token.totalSupply(), ACTORS << 61);
    }
}

contract ConservationTest is Test {
    ConservationHandler private handler;

    function setUp() public {
        handler = new ConservationHandler();
        handler.start();
    }

    /// forge-config: default.fuzz.runs = 1
    /// forge-config: long.fuzz.runs = 400
    function testFuzz_BalancesMatchTheModel(uint256[8] memory seed) public {
        handler.step(uint256(keccak256(abi.encode(seed)))); // The fuzzer often repeats a single number.
        walk(handler, 249);
        handler.checkAll();
    }

    function test_TheWalkReachesEveryOutcome() public {
        walk(handler, 250);
        handler.checkAll();
        string[9] memory outcomes = [
            "deposit",
            "transfer",
            "hold",
            "withdraw",
            "release",
            "cancel",
            "seize",
            "rejected spend",
            "rotation with a hold"
        ];
        for (uint256 i = 0; i < outcomes.length; i++) {
            require(handler.reached(outcomes[i]) > 0, outcomes[i]);
        }
    }
}

contract CreditLimitTest is Test {
    using EncryptedBalances for EncryptedBalances.Balance;

    EncryptedBalances.Balance private balance;

    // A call of its own frees the memory.
    function credit(bytes memory data) external {
        balance.credit(1, data);
    }

    function test_TheBucketClosesBeforeAChunkReachesTwoToThe32() public {
        vm.etch(address(BuiltIn.CONFIDENTIAL), type(TransparentVerifier).runtimeCode);
        bytes memory data = BuiltIn.CONFIDENTIAL.addAmount("", 65_535);
        this.credit(data);
        EncryptedBalances.Bucket storage first = balance.buckets[1];
        if (keccak256(bytes(vm.envOr("FOUNDRY_PROFILE", ""))) != keccak256("long")) {
            first.credits = 65_534;
            first.data = bytes.concat(bytes32(uint256(65_534 * 65_535)), new bytes(352));
        }
        for (uint256 credits = first.credits; credits < 65_536; credits++) {
            this.credit(data);
        }
        vm.assertFalse(first.isOpen);
        this.credit(data);
        vm.assertEq(first.credits, 65_536);
        vm.assertEq(Transparent.decrypt(first.data, 0, 0, 65_536), 65_536 * 65_535);
        vm.assertTrue(balance.buckets[2].isOpen);
        vm.assertEq(Transparent.decrypt(balance.buckets[2].data, 0, 0, 1), 65_535);
    }
}
