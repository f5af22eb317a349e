// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package app.api;

import org.springframework.http.HttpStatus;

/** A failure whose message is returned to the HTTP client. */
final class ApiException extends RuntimeException {
    final HttpStatus status;
    /** Null if the request sent nothing. */
    final String idempotencyKey;
    /** Null if there is no transaction, or if its hash is unknown. */
    final String transactionHash;

    ApiException(HttpStatus status, String message) {
        this(status, message, null, null);
    }

    ApiException(HttpStatus status, String message, String idempotencyKey, String transactionHash) {
        super(message);
        this.status = status;
        this.idempotencyKey = idempotencyKey;
        this.transactionHash = transactionHash;
    }
}
