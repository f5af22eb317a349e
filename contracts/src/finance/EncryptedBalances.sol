// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {EnumerableSet} from "@openzeppelin/contracts/utils/structs/EnumerableSet.sol";
import {BuiltIn} from "../builtin/BuiltIn.sol";

/// @title Encrypted balances
/// @notice Stores a balance of `ConfidentialToken` as a set of buckets.
/// @dev Credits go to the one open bucket. A closed bucket never changes and its ID is never reused, so a proof about
/// closed buckets stays valid whatever the account receives. No function loops over all of an account's buckets.
library EncryptedBalances {
    using EnumerableSet for EnumerableSet.UintSet;

    /// @dev `data` encrypts four chunks for the owner and the auditor of `epoch`. Each is at most `credits` * 65,535.
    struct Bucket {
        uint64 id;
        uint32 epoch;
        uint32 credits;
        bool isOpen;
        bytes data;
    }

    /// @dev IDs start at 1. `openId` is 0 if no bucket is open.
    struct Balance {
        uint64 lastId;
        uint64 openId;
        EnumerableSet.UintSet ids;
        mapping(uint256 id => Bucket) buckets;
    }

    // Keeps every chunk below 2^32, which is the most that clients can decrypt.
    uint32 private constant CREDITS_MAX = 65_536;
    uint256 private constant SPENT_BUCKETS_MAX = 16;

    /// @notice An operation must name from 1 to 16 buckets.
    error InvalidBucketCount(uint256 count);
    /// @notice The account has no such bucket. It may have been spent.
    error UnknownBucket(uint64 id);
    /// @notice The bucket is still open. Call `seal` first.
    error BucketOpen(uint64 id);
    /// @notice The bucket is named twice.
    error DuplicateBucket(uint64 id);

    /// @notice Adds an amount to the open bucket, or to a new open bucket if there is none of this epoch.
    /// @param self The balance.
    /// @param epoch The epoch of the auditor that can read the amount.
    /// @param data The amount, as a bucket whose chunks are below 2^16.
    function credit(Balance storage self, uint32 epoch, bytes memory data) internal {
        Bucket storage open = self.buckets[self.openId];
        if (open.isOpen && open.epoch == epoch) {
            open.data = BuiltIn.CONFIDENTIAL.add(open.data, data);
            if (++open.credits == CREDITS_MAX) seal(self);
        } else {
            seal(self);
            insert(self, epoch, data);
            self.openId = self.lastId;
            self.buckets[self.openId].isOpen = true;
        }
    }

    /// @notice Closes the open bucket, if there is one.
    /// @param self The balance.
    function seal(Balance storage self) internal {
        self.buckets[self.openId].isOpen = false;
        self.openId = 0;
    }

    /// @notice Adds a closed bucket, whose ID becomes `lastId`.
    /// @param self The balance.
    /// @param epoch The epoch of the auditor that can read the bucket.
    /// @param data A bucket whose chunks are below 2^16.
    function insert(Balance storage self, uint32 epoch, bytes memory data) internal {
        uint64 id = ++self.lastId;
        self.buckets[id] = Bucket(id, epoch, 1, false, data);
        assert(self.ids.add(id));
    }

    /// @notice Deletes buckets.
    /// @param self The balance.
    /// @param ids Buckets that `concatenate` has accepted.
    function remove(Balance storage self, uint64[] memory ids) internal {
        for (uint256 i = 0; i < ids.length; i++) {
            delete self.buckets[ids[i]];
            assert(self.ids.remove(ids[i]));
        }
    }

    /// @notice Returns the buckets that an operation spends.
    /// @param self The balance.
    /// @param ids From 1 to 16 distinct closed buckets.
    /// @return data Their ciphertexts, in the order of `ids`.
    function concatenate(Balance storage self, uint64[] memory ids) internal view returns (bytes memory data) {
        if (ids.length == 0 || ids.length > SPENT_BUCKETS_MAX) revert InvalidBucketCount(ids.length);
        for (uint256 i = 0; i < ids.length; i++) {
            uint64 id = ids[i];
            Bucket storage bucket = self.buckets[id];
            if (bucket.credits == 0) revert UnknownBucket(id);
            if (bucket.isOpen) revert BucketOpen(id);
            for (uint256 j = 0; j < i; j++) {
                if (ids[j] == id) revert DuplicateBucket(id);
            }
            data = bytes.concat(data, bucket.data);
        }
    }

    /// @notice Exchanges the two handles of each chunk in place, so that the auditor can prove what an owner can.
    /// @param data Concatenated buckets.
    function swapReaders(bytes memory data) internal pure {
        for (uint256 chunk = 0; chunk < data.length; chunk += 96) {
            // slither-disable-start assembly
            // solhint-disable-next-line no-inline-assembly
            assembly ("memory-safe") {
                let handles := add(add(data, 64), chunk)
                let first := mload(handles)
                mstore(handles, mload(add(handles, 32)))
                mstore(add(handles, 32), first)
            }
            // slither-disable-end assembly
        }
    }
}
