// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package app;

import static org.assertj.core.api.Assertions.assertThat;

import io.swagger.v3.parser.OpenAPIV3Parser;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.resttestclient.autoconfigure.AutoConfigureRestTestClient;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.web.servlet.client.RestTestClient;

/** Checks that apply to any set of contracts. */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
@AutoConfigureRestTestClient
class ApiTest {
    @Autowired RestTestClient http;
    @LocalServerPort int port;

    @Test
    void servesAValidOpenApiDescription() {
        var parsed = new OpenAPIV3Parser().readContents(get("/openapi.json"));

        assertThat(parsed.getMessages()).isEmpty();
        assertThat(parsed.getOpenAPI().getPaths()).isNotEmpty();
    }

    @Test
    void servesSwaggerUiWithItsAssets() {
        String page = get("/docs");
        var assets = Pattern.compile("/webjars/[^\"]+").matcher(page).results().toList();

        assertThat(assets).isNotEmpty();
        for (var asset : assets) {
            http.get().uri(asset.group()).exchange().expectStatus().isOk();
        }
    }

    /** Status 404 means that the request passed the filter. Java's HTTP clients cannot set Host, so use a socket. */
    @ParameterizedTest
    @CsvSource({
        "localhost,         http://localhost,         application/json, 404",
        "localhost.example, http://localhost.example, application/json, 403",
        "localhost,         http://other.example,     application/json, 403",
        "localhost,         http://localhost:1234,    application/json, 403",
        "localhost,         null,                     application/json, 403",
        "localhost,         http://localhost,         text/plain,       415",
    })
    void acceptsOnlyLocalJsonRequests(String host, String origin, String contentType, int status) throws Exception {
        String request = String.join("\r\n", "POST /api/no-such-contract HTTP/1.0",
                "Host: " + host, "Origin: " + origin, "Content-Type: " + contentType, "Content-Length: 2", "", "{}");
        try (var socket = new Socket("127.0.0.1", port)) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            assertThat(response).startsWith("HTTP/1.1 " + status);
        }
    }

    private String get(String path) {
        return http.get().uri(path).exchange().expectStatus().isOk().returnResult(String.class).getResponseBody();
    }
}
