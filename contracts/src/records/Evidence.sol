// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Clock} from "../time/Clock.sol";

/// @title Notarisation of documents by several signers
/// @notice Records a document's hash and when each named signer confirmed it. Signers confirm with transactions, and
/// a completed record is permanent. Anyone can submit any hash with any signers, so a verifier must check who signed.
contract Evidence {
    enum Status {
        Unknown,
        Pending,
        Completed,
        Withdrawn,
        Expired
    }

    // Times are in Unix seconds. `completedAt` is 0 until the threshold is reached.
    struct Record {
        address submitter;
        bool withdrawn;
        bytes32 documentHash;
        uint256 threshold;
        uint256 signatureCount;
        uint256 submittedAt;
        uint256 completedAt;
        uint256 deadline;
        address[] signers;
        string description;
    }

    /// @notice The maximum number of signers of a record.
    uint256 public constant SIGNERS_MAX = 64;
    /// @notice The number of records. Their IDs start at 1.
    uint256 public recordCount;
    /// @notice When an account signed a record, in Unix seconds, or 0 if it did not.
    mapping(uint256 id => mapping(address signer => uint256)) public signedAt;

    mapping(uint256 id => Record) private _records;
    mapping(uint256 id => mapping(address signer => bool)) private _awaited;
    // The submitter is part of the key, so that other accounts cannot occupy a hash or flood its list.
    mapping(address submitter => mapping(bytes32 documentHash => uint256[])) private _ids;

    /// @notice A document was submitted.
    /// @param id The record.
    /// @param submitter The account that submitted it.
    /// @param documentHash The document's hash.
    /// @param signers The accounts that can sign.
    event Submitted(uint256 indexed id, address indexed submitter, bytes32 indexed documentHash, address[] signers);
    /// @notice A signer confirmed a document.
    /// @param id The record.
    /// @param signer The signer.
    event Signed(uint256 indexed id, address indexed signer);
    /// @notice A record reached its threshold.
    /// @param id The record.
    event Completed(uint256 indexed id);
    /// @notice The submitter withdrew a pending record.
    /// @param id The record.
    event Withdrawn(uint256 indexed id);

    error InvalidThreshold();
    error TooManySigners();
    error InvalidSigner(address signer);
    error DeadlinePassed();
    error SignatureNotAwaited(address caller);
    error WrongDocument(bytes32 recordedHash);
    error NotSubmitter(address caller);
    error WrongStatus(Status status);

    /// @notice Creates a record. Submitting does not count as signing.
    /// @param documentHash The document's hash. Salt a document whose content could be guessed.
    /// @param description Public text, such as a title or URI.
    /// @param signers The distinct accounts that can sign.
    /// @param threshold The number of signatures needed, from 1 to the number of signers.
    /// @param deadline The time from which signatures are rejected, in Unix seconds.
    /// @return id The new record.
    function submit(
        bytes32 documentHash,
        string calldata description,
        address[] calldata signers,
        uint256 threshold,
        uint256 deadline
    ) external returns (uint256 id) {
        if (signers.length > SIGNERS_MAX) revert TooManySigners();
        if (threshold == 0 || threshold > signers.length) revert InvalidThreshold();
        if (deadline <= Clock.nowSeconds()) revert DeadlinePassed();
        Clock.requireSeconds(deadline);
        id = ++recordCount;
        for (uint256 i = 0; i < signers.length; ++i) {
            if (signers[i] == address(0) || _awaited[id][signers[i]]) revert InvalidSigner(signers[i]);
            _awaited[id][signers[i]] = true;
        }
        Record storage record = _records[id];
        record.submitter = msg.sender;
        record.documentHash = documentHash;
        record.threshold = threshold;
        record.submittedAt = Clock.nowSeconds();
        record.deadline = deadline;
        record.signers = signers;
        record.description = description;
        _ids[msg.sender][documentHash].push(id);
        emit Submitted(id, msg.sender, documentHash, signers);
    }

    /// @notice Adds the caller's irrevocable signature. A completed record also accepts signatures until its deadline.
    /// @param id A record that names the caller as a signer.
    /// @param documentHash The hash of the document that the caller read. It must match the record.
    function sign(uint256 id, bytes32 documentHash) external {
        Record storage record = _records[id];
        if (!_awaited[id][msg.sender]) revert SignatureNotAwaited(msg.sender);
        if (documentHash != record.documentHash) revert WrongDocument(record.documentHash);
        if (record.withdrawn) revert WrongStatus(Status.Withdrawn);
        if (record.deadline <= Clock.nowSeconds()) revert DeadlinePassed();
        _awaited[id][msg.sender] = false;
        signedAt[id][msg.sender] = Clock.nowSeconds();
        ++record.signatureCount;
        emit Signed(id, msg.sender);
        if (record.signatureCount != record.threshold) return;
        record.completedAt = Clock.nowSeconds();
        emit Completed(id);
    }

    /// @notice Prevents a record from completing. The record and its signatures stay readable.
    /// @param id A pending record that the caller submitted.
    function withdraw(uint256 id) external {
        if (msg.sender != _records[id].submitter) revert NotSubmitter(msg.sender);
        if (statusOf(id) != Status.Pending) revert WrongStatus(statusOf(id));
        _records[id].withdrawn = true;
        emit Withdrawn(id);
    }

    /// @notice Reads a record.
    /// @param id The record.
    /// @return The record, or zeros if it does not exist.
    function getRecord(uint256 id) external view returns (Record memory) {
        return _records[id];
    }

    /// @notice Lists a page of an account's records of a document. The account can make the whole list any length.
    /// @param submitter The account.
    /// @param documentHash The document's hash.
    /// @param start The first index.
    /// @param end The index after the last. It may exceed the length of the list.
    /// @return page The IDs, oldest first.
    function findRecords(address submitter, bytes32 documentHash, uint256 start, uint256 end)
        external
        view
        returns (uint256[] memory page)
    {
        uint256[] storage ids = _ids[submitter][documentHash];
        page = new uint256[](Math.saturatingSub(Math.min(end, ids.length), start));
        for (uint256 i = 0; i < page.length; ++i) {
            page[i] = ids[start + i];
        }
    }

    /// @notice Computes a record's status.
    /// @param id The record.
    /// @return The status. `Completed`, `Withdrawn` and `Expired` are final.
    function statusOf(uint256 id) public view returns (Status) {
        if (id == 0 || id > recordCount) return Status.Unknown;
        Record storage record = _records[id];
        if (record.withdrawn) return Status.Withdrawn;
        if (record.signatureCount >= record.threshold) return Status.Completed;
        return Clock.nowSeconds() < record.deadline ? Status.Pending : Status.Expired;
    }
}
