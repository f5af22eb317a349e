// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package app;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;

/** Starts the service. Spring finds the components in this package and its subpackages. */
@SpringBootApplication
@ConfigurationPropertiesScan
public class Application {
    public static void main(String[] args) {
        var context = SpringApplication.run(Application.class, args);
        String port = context.getEnvironment().getProperty("local.server.port");
        System.out.println("Open http://127.0.0.1:" + port + "/docs");
    }
}
