// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.20;

/// @notice A wallet that pays or calls a contract only when enough of its owners confirm.
/// @custom:zh 多签钱包，只有足够多的所有者确认后才会付款或调用合约。
contract MultisigWallet {
    struct Proposal {
        address target;
        uint256 value;
        bytes data;
        uint256 confirmations;
        bool executed;
    }

    uint256 public immutable threshold;
    uint256 public proposalCount;
    mapping(address account => bool) public isOwner;
    mapping(uint256 id => Proposal) public proposals;
    mapping(uint256 id => mapping(address owner => bool)) public hasConfirmed;

    event Proposed(uint256 indexed id, address indexed target, uint256 value, bytes data);
    event Confirmed(uint256 indexed id, address indexed owner);
    event Retracted(uint256 indexed id, address indexed owner);
    event Executed(uint256 indexed id);

    error InvalidThreshold();
    error InvalidOwner(address account);
    error NotOwner();
    error NotPending(uint256 id);
    error AlreadyConfirmed();
    error NotConfirmed();
    error TooFewConfirmations(uint256 confirmations, uint256 needed);
    error CallFailed(bytes reason);

    modifier onlyOwner() {
        if (!isOwner[msg.sender]) revert NotOwner();
        _;
    }

    constructor(address[] memory owners, uint256 confirmationsNeeded) {
        if (confirmationsNeeded == 0 || confirmationsNeeded > owners.length) revert InvalidThreshold();
        for (uint256 i = 0; i < owners.length; i++) {
            if (owners[i] == address(0) || isOwner[owners[i]]) revert InvalidOwner(owners[i]);
            isOwner[owners[i]] = true;
        }
        threshold = confirmationsNeeded;
    }

    receive() external payable {}

    // Proposing counts as the first confirmation.
    function propose(address target, uint256 value, bytes calldata data) external onlyOwner returns (uint256 id) {
        id = ++proposalCount;
        proposals[id] = Proposal(target, value, data, 0, false);
        emit Proposed(id, target, value, data);
        confirm(id);
    }

    function confirm(uint256 id) public onlyOwner {
        Proposal storage proposal = pending(id);
        if (hasConfirmed[id][msg.sender]) revert AlreadyConfirmed();
        hasConfirmed[id][msg.sender] = true;
        proposal.confirmations += 1;
        emit Confirmed(id, msg.sender);
    }

    function retract(uint256 id) external onlyOwner {
        Proposal storage proposal = pending(id);
        if (!hasConfirmed[id][msg.sender]) revert NotConfirmed();
        hasConfirmed[id][msg.sender] = false;
        proposal.confirmations -= 1;
        emit Retracted(id, msg.sender);
    }

    function execute(uint256 id) external onlyOwner {
        Proposal storage proposal = pending(id);
        if (proposal.confirmations < threshold) revert TooFewConfirmations(proposal.confirmations, threshold);
        proposal.executed = true;
        emit Executed(id);
        (bool succeeded, bytes memory reason) = proposal.target.call{value: proposal.value}(proposal.data);
        if (!succeeded) revert CallFailed(reason);
    }

    function pending(uint256 id) private view returns (Proposal storage proposal) {
        proposal = proposals[id];
        if (id == 0 || id > proposalCount || proposal.executed) revert NotPending(id);
    }
}
