// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package app.api;

import com.esaulpaugh.headlong.abi.Function;
import com.esaulpaugh.headlong.abi.TupleType;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Serves Swagger UI and an OpenAPI description with one operation per constructor and function. */
@RestController
class OpenApiController {
    private final ObjectNode document = JsonNodeFactory.instance.objectNode();

    OpenApiController(Artifacts artifacts) {
        document.put("openapi", "3.0.3");
        document.putObject("info").put("title", "hanse-app").put("version", "0.1.0");
        document.putObject("paths");
        ObjectNode schemas = document.putObject("components").putObject("schemas");
        schemas.set("Deployment", Schemas.deployment());
        schemas.set("Receipt", Schemas.receipt());
        schemas.set("Error", Schemas.error());
        for (Artifact artifact : artifacts.all()) {
            if (artifact.isDeployable()) {
                ObjectNode result = Schemas.reference("Deployment");
                addIdempotencyKey(addOperation(artifact.name(), "", artifact.constructor(), result))
                        .put("operationId", "deploy-" + artifact.name())
                        .put("summary", "Deploy " + artifact.name());
            }
            artifact.functions().forEach((route, function) -> addFunction(artifact.name(), route, function));
        }
    }

    @GetMapping("/openapi.json")
    ObjectNode description() {
        return document;
    }

    @GetMapping(path = {"/", "/docs"}, produces = MediaType.TEXT_HTML_VALUE)
    Resource page() {
        return new ClassPathResource("docs.html");
    }

    private void addFunction(String contract, String route, Function function) {
        boolean view = Artifact.isView(function);
        ObjectNode result = view ? Schemas.result(function.getOutputs()) : Schemas.reference("Receipt");
        ObjectNode operation = addOperation(contract, "/{address}/" + route, function.getInputs(), result);
        operation.put("operationId", contract + "." + route);
        operation.put("summary", (view ? "Call " : "Send ") + function.getCanonicalSignature());
        operation.putArray("parameters").addObject()
                .put("name", "address")
                .put("in", "path")
                .put("required", true)
                .set("schema", Schemas.address().without("example"));
        if (!view) {
            addIdempotencyKey(operation);
        }
    }

    private static ObjectNode addIdempotencyKey(ObjectNode operation) {
        operation.withArrayProperty("parameters").addObject()
                .put("name", ContractController.KEY_HEADER)
                .put("in", "header")
                .set("schema", Schemas.idempotencyKey());
        ObjectNode responses = operation.withObjectProperty("responses");
        responses.set("409", body("The key was used for a different transaction", Schemas.reference("Error")));
        responses.set("503", body("The signer is busy or does not permit this", Schemas.reference("Error")));
        responses.set("504", body("The outcome is unknown; repeat with the same key", Schemas.reference("Error")));
        return operation;
    }

    private ObjectNode addOperation(String contract, String suffix, TupleType<?> inputs, ObjectNode result) {
        ObjectNode path = document.withObjectProperty("paths").putObject("/api/" + contract + suffix);
        ObjectNode operation = path.putObject("post");
        operation.putArray("tags").add(contract);
        operation.set("requestBody", body("Named arguments", Schemas.of(inputs)).put("required", true));
        ObjectNode responses = operation.putObject("responses");
        responses.set("200", body("Success", result));
        responses.set("400", body("Invalid input", Schemas.reference("Error")));
        responses.set("404", body("There is no such contract", Schemas.reference("Error")));
        responses.set("422", body("The call reverted or was rejected", Schemas.reference("Error")));
        responses.set("502", body("The request to the node failed", Schemas.reference("Error")));
        return operation;
    }

    private static ObjectNode body(String description, ObjectNode schema) {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("description", description);
        body.putObject("content").putObject("application/json").set("schema", schema);
        return body;
    }
}
