// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {MockText} from "./MockText.sol";

/// @notice Distinct, non-empty strings in byte order. A linked list keeps the number of writes per change constant.
library SortedKeys {
    using MockText for string;

    // The empty string comes before the first key and after the last key.
    struct List {
        uint256 length;
        mapping(string key => string) next;
    }

    // The key must not be in the list.
    function insert(List storage list, string memory key) internal {
        string memory previous = _findPrevious(list, key);
        list.next[key] = list.next[previous];
        list.next[previous] = key;
        ++list.length;
    }

    // The key must be in the list.
    function remove(List storage list, string memory key) internal {
        list.next[_findPrevious(list, key)] = list.next[key];
        delete list.next[key];
        --list.length;
    }

    function toArray(List storage list) internal view returns (string[] memory keys) {
        keys = new string[](list.length);
        for (uint256 i = 0; i < keys.length; ++i) {
            keys[i] = list.next[i == 0 ? "" : keys[i - 1]];
        }
    }

    function _findPrevious(List storage list, string memory key) private view returns (string memory previous) {
        string memory current = list.next[""];
        while (current.size() > 0 && current.precedes(key)) {
            previous = current;
            current = list.next[current];
        }
    }
}
