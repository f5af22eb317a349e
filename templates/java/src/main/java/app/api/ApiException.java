// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package app.api;

import org.springframework.http.HttpStatus;

/** A failure whose message is returned to the HTTP client. */
final class ApiException extends RuntimeException {
    final HttpStatus status;

    ApiException(HttpStatus status, String message) {
        super(message);
        this.status = status;
    }
}
