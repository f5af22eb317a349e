// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package app.api;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.InetAddress;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * The service signs for any caller, so only local programs and its own pages may use it. The Host check prevents DNS
 * rebinding. The Origin and Content-Type checks stop other web sites from sending requests through a local browser.
 */
@Component
class LocalOnlyFilter extends OncePerRequestFilter {
    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        String host = String.valueOf(request.getHeader("Host"));
        String origin = request.getHeader("Origin");
        String contentType = String.valueOf(request.getContentType());
        response.setHeader("X-Frame-Options", "DENY");
        if (!InetAddress.getByName(request.getRemoteAddr()).isLoopbackAddress()) {
            reject(response, 403, "only local connections are accepted");
        } else if (!host.matches("(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?")) {
            reject(response, 403, "the Host header must name localhost or 127.0.0.1");
        } else if (origin != null && !origin.equals(request.getScheme() + "://" + host)) {
            reject(response, 403, "cross-origin requests are not accepted");
        } else if (request.getMethod().equals("POST") && !contentType.matches("(?i)application/json\\s*(;.*)?")) {
            reject(response, 415, "Content-Type must be application/json");
        } else {
            chain.doFilter(request, response);
        }
    }

    private static void reject(HttpServletResponse response, int status, String message) throws IOException {
        response.setStatus(status);
        response.setContentType("application/json");
        response.getWriter().write("{\"error\":\"" + message + "\"}");
    }
}
