// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {Clock} from "../time/Clock.sol";

/// @title Origin and custody of goods
/// @notice Tracks batches as they are produced from other batches, split, shipped, inspected and recalled. An
/// authority, such as `PermissionGroups`, decides who can call `produce`, `recall`, `inspect` and `orderRecall`.
contract Traceability is AccessManaged {
    enum Kind {
        Produced,
        Split,
        Used,
        Shipped,
        ShipmentCancelled,
        Accepted,
        Noted,
        Inspected,
        Recalled
    }

    struct Input {
        bytes32 id;
        uint256 quantity;
    }

    struct Batch {
        address producer;
        address holder;
        // The zero address unless the batch is in transit.
        address recipient;
        // The produced batch that this one was split from, directly or indirectly. A produced batch is its own origin.
        bytes32 origin;
        // What remains after splits and use, in the producer's unit.
        uint256 quantity;
        string code;
        Input[] inputs;
    }

    struct Step {
        Kind kind;
        address actor;
        uint256 time;
        string note;
    }

    /// @notice The maximum number of inputs of a batch.
    uint256 public constant INPUTS_MAX = 64;

    mapping(bytes32 id => Batch) private _batches;
    mapping(bytes32 id => Step[]) private _steps;
    mapping(bytes32 origin => bool) private _recalled;

    /// @notice A step was added to a batch's history.
    /// @param id The batch.
    /// @param kind What happened.
    /// @param actor The account that recorded the step.
    /// @param note The actor's text. For `Used`, this is the code of the resulting batch.
    event Recorded(bytes32 indexed id, Kind indexed kind, address indexed actor, string note);
    /// @notice Goods from one batch went into another. Follow these events to trace forwards.
    /// @param input The source batch.
    /// @param output The produced or split batch.
    /// @param quantity The quantity taken from the source.
    event Derived(bytes32 indexed input, bytes32 indexed output, uint256 quantity);
    /// @notice A batch awaits its recipient's acceptance.
    /// @param id The batch.
    /// @param recipient The recipient.
    event Shipped(bytes32 indexed id, address indexed recipient);

    error UnknownBatch(bytes32 id);
    error BatchExists(bytes32 id);
    error BatchRecalled(bytes32 id);
    error InTransit(bytes32 id);
    error NotInTransit(bytes32 id);
    error NotHolder(address caller);
    error NotRecipient(address caller);
    error NotProducer(address caller);
    error InvalidQuantity();
    error InvalidRecipient();
    error TooManyInputs();
    error NoRecalledInput();

    /// @notice Creates an empty registry.
    /// @param initialAuthority The contract that authorises producers, inspectors and regulators.
    constructor(address initialAuthority) AccessManaged(initialAuthority) {
        if (initialAuthority.code.length == 0) revert AccessManagedInvalidAuthority(initialAuthority);
    }

    // slither-disable-start reentrancy-benign,reentrancy-events (`restricted` calls the authority before any read)
    /// @notice Registers a batch that the caller produced and holds. The authority must allow the caller.
    /// @param code A lot number that the caller has not used.
    /// @param quantity The quantity produced, above 0.
    /// @param inputs What was consumed from the caller's batches. Raw materials have no inputs.
    /// @param note Public text.
    /// @return id The new batch.
    function produce(string calldata code, uint256 quantity, Input[] calldata inputs, string calldata note)
        external
        restricted
        returns (bytes32 id)
    {
        if (inputs.length > INPUTS_MAX) revert TooManyInputs();
        id = _create(code, quantity, inputs);
        _batches[id].producer = msg.sender;
        _batches[id].origin = id;
        _record(id, Kind.Produced, note);
    }

    // slither-disable-end reentrancy-benign,reentrancy-events

    /// @notice Moves part of a batch into a new batch with the same producer and origin.
    /// @param source A batch that the caller holds.
    /// @param code A lot number that the caller has not used.
    /// @param quantity The quantity to move, above 0.
    /// @return id The new batch.
    function split(bytes32 source, string calldata code, uint256 quantity) external returns (bytes32 id) {
        Input[] memory inputs = new Input[](1);
        inputs[0] = Input(source, quantity);
        id = _create(code, quantity, inputs);
        _batches[id].producer = _batches[source].producer;
        _batches[id].origin = _batches[source].origin;
        _record(id, Kind.Split, "");
    }

    /// @notice Offers custody of a batch. The caller remains its holder until the recipient accepts.
    /// @param id A batch that the caller holds.
    /// @param recipient Another account. A recalled batch can only return to its producer.
    /// @param note Public text.
    function ship(bytes32 id, address recipient, string calldata note) external {
        Batch storage batch = _inStock(id);
        if (batch.quantity == 0) revert InvalidQuantity();
        if (recipient == address(0) || recipient == msg.sender) revert InvalidRecipient();
        if (isRecalled(id) && recipient != batch.producer) revert BatchRecalled(id);
        batch.recipient = recipient;
        emit Shipped(id, recipient);
        _record(id, Kind.Shipped, note);
    }

    /// @notice Cancels a shipment as its holder, or rejects it as its recipient.
    /// @param id A batch in transit.
    /// @param note Public text.
    function cancelShipment(bytes32 id, string calldata note) external {
        Batch storage batch = _find(id);
        if (batch.recipient == address(0)) revert NotInTransit(id);
        if (msg.sender != batch.holder && msg.sender != batch.recipient) revert NotHolder(msg.sender);
        delete batch.recipient;
        _record(id, Kind.ShipmentCancelled, note);
    }

    /// @notice Takes custody of a batch.
    /// @param id A batch that was shipped to the caller.
    /// @param quantity The expected quantity, so that the holder cannot substitute a smaller shipment.
    /// @param note Public text.
    function accept(bytes32 id, uint256 quantity, string calldata note) external {
        Batch storage batch = _find(id);
        if (msg.sender != batch.recipient) revert NotRecipient(msg.sender);
        if (quantity != batch.quantity) revert InvalidQuantity();
        if (isRecalled(id) && msg.sender != batch.producer) revert BatchRecalled(id);
        batch.holder = msg.sender;
        delete batch.recipient;
        _record(id, Kind.Accepted, note);
    }

    /// @notice Adds the holder's observation, such as a location or temperature.
    /// @param id A batch that the caller holds.
    /// @param note Public text.
    function addNote(bytes32 id, string calldata note) external {
        if (msg.sender != _find(id).holder) revert NotHolder(msg.sender);
        _record(id, Kind.Noted, note);
    }

    // slither-disable-start reentrancy-benign,reentrancy-events (`restricted` calls the authority before any read)
    /// @notice Adds an inspector's finding. The authority must allow the caller.
    /// @param id The batch.
    /// @param note Public text.
    function inspect(bytes32 id, string calldata note) external restricted {
        if (_batches[id].holder == address(0)) revert UnknownBatch(id);
        _record(id, Kind.Inspected, note);
    }

    // slither-disable-end reentrancy-benign,reentrancy-events

    // slither-disable-start reentrancy-benign,reentrancy-events (`restricted` calls the authority before any read)
    /// @notice Permanently recalls every batch with the same origin. The step is added to the origin's history.
    /// The authority must allow the caller, so that it can stop a stolen key from recalling the producer's goods.
    /// @param id A batch whose producer is the caller.
    /// @param reason Public text.
    function recall(bytes32 id, string calldata reason) external restricted {
        if (msg.sender != _find(id).producer) revert NotProducer(msg.sender);
        _recall(id, reason);
    }

    // slither-disable-end reentrancy-benign,reentrancy-events

    // slither-disable-start reentrancy-benign,reentrancy-events (`restricted` calls the authority before any read)
    /// @notice Recalls like `recall`, as a regulator. The authority must allow the caller.
    /// @param id The batch.
    /// @param reason Public text.
    function orderRecall(bytes32 id, string calldata reason) external restricted {
        _recall(id, reason);
    }

    // slither-disable-end reentrancy-benign,reentrancy-events

    /// @notice Recalls a product that has a recalled input. Anyone can call this, once for each stage of production.
    /// @param id The product's batch.
    function propagateRecall(bytes32 id) external {
        if (!_hasRecalledInput(_find(id).origin)) revert NoRecalledInput();
        _recall(id, "");
    }

    /// @notice Reads a batch. Follow its inputs to trace backwards.
    /// @param id An existing batch.
    /// @return The batch.
    function getBatch(bytes32 id) external view returns (Batch memory) {
        return _find(id);
    }

    /// @notice Counts the steps in a batch's history.
    /// @param id The batch.
    /// @return The count, which is 0 for an unknown batch.
    function stepCount(bytes32 id) external view returns (uint256) {
        return _steps[id].length;
    }

    /// @notice Reads one step of a batch's history.
    /// @param id The batch.
    /// @param index A number below `stepCount`. The oldest step is 0.
    /// @return The step, with its time in Unix seconds.
    function getStep(bytes32 id, uint256 index) external view returns (Step memory) {
        return _steps[id][index];
    }

    /// @notice Checks for a recall. An input's recall counts only after `propagateRecall`.
    /// @param id An existing batch.
    /// @return True if the batch's origin is recalled.
    function isRecalled(bytes32 id) public view returns (bool) {
        return _recalled[_find(id).origin];
    }

    /// @notice Computes a batch's ID. It includes the creator, so one account cannot occupy another's lot numbers.
    /// @param creator The account that produced the batch or split it off.
    /// @param code The creator's lot number.
    /// @return The ID.
    function batchId(address creator, string calldata code) public pure returns (bytes32) {
        return keccak256(abi.encode(creator, code));
    }

    function _create(string calldata code, uint256 quantity, Input[] memory inputs) private returns (bytes32 id) {
        id = batchId(msg.sender, code);
        Batch storage batch = _batches[id];
        if (batch.holder != address(0)) revert BatchExists(id);
        if (quantity == 0) revert InvalidQuantity();
        // Inputs are consumed before the batch exists, so a batch cannot be its own input.
        for (uint256 i = 0; i < inputs.length; ++i) {
            _consume(inputs[i]);
            batch.inputs.push(inputs[i]);
            _record(inputs[i].id, Kind.Used, code);
            emit Derived(inputs[i].id, id, inputs[i].quantity);
        }
        batch.holder = msg.sender;
        batch.quantity = quantity;
        batch.code = code;
    }

    function _consume(Input memory input) private {
        Batch storage source = _inStock(input.id);
        if (isRecalled(input.id)) revert BatchRecalled(input.id);
        if (input.quantity == 0 || input.quantity > source.quantity) revert InvalidQuantity();
        source.quantity -= input.quantity;
    }

    function _recall(bytes32 id, string memory reason) private {
        if (isRecalled(id)) revert BatchRecalled(id);
        bytes32 origin = _batches[id].origin;
        _recalled[origin] = true;
        _record(origin, Kind.Recalled, reason);
    }

    function _record(bytes32 id, Kind kind, string memory note) private {
        _steps[id].push(Step(kind, msg.sender, Clock.nowSeconds(), note));
        emit Recorded(id, kind, msg.sender, note);
    }

    function _hasRecalledInput(bytes32 id) private view returns (bool) {
        Input[] storage inputs = _batches[id].inputs;
        for (uint256 i = 0; i < inputs.length; ++i) {
            if (isRecalled(inputs[i].id)) return true;
        }
        return false;
    }

    function _inStock(bytes32 id) private view returns (Batch storage batch) {
        batch = _find(id);
        if (msg.sender != batch.holder) revert NotHolder(msg.sender);
        if (batch.recipient != address(0)) revert InTransit(id);
    }

    function _find(bytes32 id) private view returns (Batch storage batch) {
        batch = _batches[id];
        if (batch.holder == address(0)) revert UnknownBatch(id);
    }
}
