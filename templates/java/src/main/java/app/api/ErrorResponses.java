// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package app.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.fisco.bcos.sdk.v3.client.exceptions.ClientException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Turns exceptions into JSON responses. */
@RestControllerAdvice
class ErrorResponses {
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Body(String error, String idempotencyKey, String transactionHash) {}

    @ExceptionHandler
    ResponseEntity<?> rejected(ApiException error) {
        var body = new Body(error.getMessage(), error.idempotencyKey, error.transactionHash);
        return ResponseEntity.status(error.status).body(body);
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
        return ResponseEntity.status(status).body(new Body(message, null, null));
    }
}
