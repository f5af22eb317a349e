// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import javax.lang.model.SourceVersion;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.fisco.bcos.codegen.v3.wrapper.ContractWrapper;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The build step for contracts/. It compiles for both crypto suites, then writes typed wrappers to OUTPUT/java and
 * the ABIs and bytecode to OUTPUT/resources/contracts.json.
 *
 * <p>FISCO BCOS's generator emits invalid Java for some functions and events. This step omits those from the wrapper
 * with a warning, so that the project still builds. The REST API does not depend on the wrappers.
 */
public final class Generate {
    /** The crypto suites to compile for. Remove one that you do not use to speed up the build. */
    private static final List<String> SUITES = List.of("standard", "sm");
    /** Further options for {@code hanse contract compile}, such as "--via-ir". */
    private static final List<String> COMPILE_OPTIONS = List.of();

    private static final String PACKAGE = "app.contracts";
    /** Variable names that the generated code uses itself. */
    private static final Set<String> RESERVED = Set.of("callback", "client", "credential", "log", "org", "results");

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final JavaCompiler JAVAC = ToolProvider.getSystemJavaCompiler();
    private static final StandardJavaFileManager FILES = JAVAC.getStandardFileManager(null, null, null);

    private final Path output;
    private final String name;
    private final JsonNode contract;
    private final List<JsonNode> accepted = new ArrayList<>();

    private Generate(Path output, String name, JsonNode contract) {
        this.output = output;
        this.name = name;
        this.contract = contract;
    }

    public static void main(String[] args) throws Exception {
        ((Logger) LoggerFactory.getLogger("org.fisco")).setLevel(Level.OFF);
        Path output = Path.of(args[0]);
        List<String> suites = new ArrayList<>();
        for (String suite : SUITES) {
            if (compile(output, suite)) {
                suites.add(suite);
            }
        }
        if (suites.isEmpty()) {
            System.exit(1);
        }
        // One suite can fail alone, because the checksum of an address literal depends on the hash function.
        if (!suites.equals(SUITES)) {
            System.err.printf("warning: the contracts compile only for the %s suite%n", suites.get(0));
        }
        ObjectNode contracts = readArtifacts(output, suites);

        // The index is written last, so it exists only when the wrappers are complete.
        Path index = output.resolve("resources/contracts.json");
        if (Files.exists(index) && Files.readString(index).equals(contracts.toString())) {
            return;
        }
        Files.deleteIfExists(index);
        FileSystemUtils.deleteRecursively(output.resolve("java"));
        for (var entry : contracts.properties()) {
            new Generate(output, entry.getKey(), entry.getValue()).writeWrapper();
        }
        Files.createDirectories(index.getParent());
        Files.writeString(index, contracts.toString());
    }

    private static boolean compile(Path output, String suite) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("hanse", "contract", "compile", "contracts"));
        command.addAll(List.of("--out", output.resolve(suite).toString()));
        if (suite.equals("sm")) {
            command.add("--sm");
        }
        command.addAll(COMPILE_OPTIONS);
        return new ProcessBuilder(command).inheritIO().start().waitFor() == 0;
    }

    private static ObjectNode readArtifacts(Path output, List<String> suites) throws IOException {
        ObjectNode contracts = JSON.createObjectNode();
        for (Path file : findFiles(output.resolve(suites.get(0)), ".abi")) {
            String name = file.getFileName().toString().replaceFirst("\\.abi$", "");
            ObjectNode contract = contracts.putObject(name);
            contract.set("abi", JSON.readTree(file.toFile()));
            for (String suite : suites) {
                Path bytecode = output.resolve(suite).resolve(name + ".bin");
                contract.put(suite, Files.exists(bytecode) ? Files.readString(bytecode).strip() : "");
            }
        }
        return contracts;
    }

    private static List<Path> findFiles(Path directory, String extension) throws IOException {
        try (var files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(extension)).sorted().toList();
        }
    }

    private void writeWrapper() throws Exception {
        JsonNode abi = contract.get("abi").deepCopy();
        List<JsonNode> members = new ArrayList<>();
        for (JsonNode entry : abi) {
            renameReserved(entry.path("inputs"));
            renameReserved(entry.path("outputs"));
            String type = entry.path("type").asString("");
            if (type.equals("constructor")) {
                accepted.add(entry);
            } else if (type.equals("function") || type.equals("event")) {
                members.add(entry);
            }
        }
        if (tryAdd(members)) {
            return;
        }
        if (tryAdd(List.of())) {
            addSupported(members);
        } else {
            System.err.printf("warning: %s has no wrapper: its name or constructor is not supported%n", name);
        }
    }

    private static void renameReserved(JsonNode parameters) {
        for (JsonNode parameter : parameters) {
            String name = parameter.path("name").asString("");
            if (SourceVersion.isKeyword(name) || RESERVED.contains(name)) {
                ((ObjectNode) parameter).put("name", name + "_");
            }
            renameReserved(parameter.path("components"));
        }
    }

    /** Adds every member that the generator supports, and finds the others by bisection. */
    private void addSupported(List<JsonNode> members) throws Exception {
        if (tryAdd(members)) {
            return;
        }
        if (members.size() == 1) {
            JsonNode member = members.get(0);
            List<String> types = new ArrayList<>();
            member.path("inputs").forEach(input -> types.add(input.get("type").asString()));
            System.err.printf("warning: the wrapper omits %s.%s(%s), which the generator does not support%n",
                    name, member.get("name").asString(), String.join(",", types));
            return;
        }
        int middle = members.size() / 2;
        addSupported(members.subList(0, middle));
        addSupported(members.subList(middle, members.size()));
    }

    /** Regenerates the wrapper with these additional members. Returns false and keeps the wrapper if that fails. */
    private boolean tryAdd(List<JsonNode> members) throws Exception {
        if (members.stream().anyMatch(Generate::failsAtRunTime)) {
            return false;
        }
        Path draft = output.resolve("draft");
        FileSystemUtils.deleteRecursively(draft);
        // The generator remembers structs from earlier runs in static fields.
        ((Map<?, ?>) generatorField("structClassNameMap")).clear();
        ((List<?>) generatorField("structsNamedTypeList")).clear();
        String abi = JSON.createArrayNode().addAll(accepted).addAll(members).toString();
        try {
            new ContractWrapper(false).generateJavaFiles(name, contract.path("standard").asString(""),
                    contract.path("sm").asString(""), abi, draft.toString(), PACKAGE, false, 0);
        } catch (RuntimeException | ClassNotFoundException unsupported) {
            return false;
        }
        Path source = findFiles(draft, ".java").get(0);
        restoreAbi(source);
        if (!compiles(source)) {
            return false;
        }
        FileSystemUtils.copyRecursively(draft, output.resolve("java"));
        accepted.addAll(members);
        return true;
    }

    /**
     * The generated code compiles but throws if a view returns nothing, an array of fixed-size arrays, or a struct
     * among several results.
     */
    private static boolean failsAtRunTime(JsonNode member) {
        if (!member.path("stateMutability").asString("").matches("view|pure")) {
            return false;
        }
        List<String> types = member.path("outputs").valueStream().map(result -> result.get("type").asString()).toList();
        return types.isEmpty()
                || types.stream().anyMatch(type -> type.matches(".*\\d]\\[.*"))
                || (types.size() > 1 && types.contains("tuple"));
    }

    private static Object generatorField(String name) throws ReflectiveOperationException {
        Field field = ContractWrapper.class.getDeclaredField(name);
        field.setAccessible(true);
        return field.get(null);
    }

    /** Puts the complete ABI into the wrapper, because deploy() registers that ABI on the chain. */
    private void restoreAbi(Path source) throws IOException {
        List<String> literals = new ArrayList<>();
        for (String chunk : new ContractWrapper(false).stringToArrayString(contract.get("abi").toString())) {
            literals.add(JSON.writeValueAsString(chunk));
        }
        String declaration = Matcher.quoteReplacement("ABI_ARRAY = {" + String.join(",", literals) + "};");
        Files.writeString(source, Files.readString(source).replaceFirst("ABI_ARRAY = .*", declaration));
    }

    private static boolean compiles(Path source) throws IOException {
        var problems = new DiagnosticCollector<JavaFileObject>();
        var task = JAVAC.getTask(null, FILES, problems, List.of("-proc:none"), null, FILES.getJavaFileObjects(source));
        ((JavacTask) task).analyze();
        FILES.flush();
        return problems.getDiagnostics().stream().noneMatch(problem -> problem.getKind() == Diagnostic.Kind.ERROR);
    }
}
