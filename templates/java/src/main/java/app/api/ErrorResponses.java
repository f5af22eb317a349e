// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package app.api;

import java.util.Map;
import org.fisco.bcos.sdk.v3.client.exceptions.ClientException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Turns exceptions into responses of the form {"error": "..."}. */
@RestControllerAdvice
class ErrorResponses {
    @ExceptionHandler
    ResponseEntity<?> rejected(ApiException error) {
        return respond(error.status, error.getMessage());
    }

    @ExceptionHandler(HttpMessageNotReadableException.class)
    ResponseEntity<?> unreadable() {
        return respond(HttpStatus.BAD_REQUEST, "the request body is not valid JSON");
    }

    @ExceptionHandler
    ResponseEntity<?> nodeFailed(ClientException error) {
        return respond(HttpStatus.BAD_GATEWAY, "the request to the node failed: " + error.getMessage());
    }

    private static ResponseEntity<?> respond(HttpStatus status, String message) {
        return ResponseEntity.status(status).body(Map.of("error", message));
    }
}
