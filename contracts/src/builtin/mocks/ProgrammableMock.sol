// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {LowLevelCall} from "@openzeppelin/contracts/utils/LowLevelCall.sol";

/// @notice Returns the results that a test programs. Other calls revert, so a forgotten result cannot pass as success.
contract ProgrammableMock {
    struct Response {
        bool programmed;
        bool reverts;
        bytes data;
    }

    mapping(bytes request => Response) private _responses;

    /// @notice The test has not programmed a result for this call.
    error NotProgrammed(address builtIn, bytes4 selector);

    /// @notice Sets the result of matching calls.
    /// @param request A selector, or complete calldata, which takes precedence over a selector.
    /// @param result The ABI-encoded return values.
    function mockReturn(bytes calldata request, bytes calldata result) external {
        _responses[request] = Response(true, false, result);
    }

    /// @notice Makes matching calls revert with a message, as built-in contracts do.
    /// @param request A selector, or complete calldata, which takes precedence over a selector.
    /// @param reason The message.
    function mockRevert(bytes calldata request, string calldata reason) external {
        _responses[request] = Response(true, true, abi.encodeWithSignature("Error(string)", reason));
    }

    /// @notice Responds to a call. Built-in contracts accept no coins, so this function is not payable.
    /// @param request The calldata.
    /// @return The programmed result.
    fallback(bytes calldata request) external returns (bytes memory) {
        return _respond(request);
    }

    function _respond(bytes calldata request) private view returns (bytes memory) {
        Response storage response = _responses[request];
        if (!response.programmed) response = _responses[abi.encodePacked(msg.sig)];
        require(response.programmed, NotProgrammed(address(this), msg.sig));
        if (response.reverts) LowLevelCall.bubbleRevert(response.data);
        return response.data;
    }
}
