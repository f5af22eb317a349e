// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.24;

// What tools look at in a contract: storage, events with indexed fields, each way to fail, what code sees of its block.
contract Probe {
    error Refused(address who, uint256 code);
    event Stored(address indexed by, uint256 indexed key, uint256 value, string note);
    event Paid(address indexed by, uint256 amount);

    uint256 public last;                                  // slot 0
    mapping(uint256 => uint256) public values;            // slot 1
    uint256 public immutable born = block.number;

    constructor(uint256 first) payable {
        last = first;
    }

    receive() external payable {
        emit Paid(msg.sender, msg.value);
    }

    function store(uint256 key, uint256 value, string calldata note) external returns (uint256 before) {
        before = values[key];
        values[key] = value;
        last = value;
        emit Stored(msg.sender, key, value, note);
    }

    function storeMany(uint256 from, uint256 count) external {
        for (uint256 key = from; key < from + count; ++key) {
            values[key] = key;
            emit Stored(msg.sender, key, key, "");
        }
    }

    function refuse(uint256 code) external view {
        revert Refused(msg.sender, code);
    }

    function refuseWithReason() external pure {
        revert("not today");
    }

    function refuseSilently() external pure {
        revert();
    }

    function divide(uint256 a, uint256 b) external pure returns (uint256) {
        return a / b;
    }

    function check(uint256 a) external pure {
        assert(a == 0);
    }

    function storeThenFail(uint256 value) external {
        last = value;
        revert Refused(msg.sender, value);
    }

    function burn() external pure {
        assembly {
            invalid()
        }
    }

    function sees()
        external
        view
        returns (uint256 chain, uint256 number, uint256 time, uint256 baseFee, address sender)
    {
        return (block.chainid, block.number, block.timestamp, block.basefee, msg.sender);
    }
}
