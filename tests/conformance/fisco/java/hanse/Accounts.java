// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.fisco.bcos.sdk.v3.crypto.CryptoSuite;
import org.fisco.bcos.sdk.v3.crypto.keypair.CryptoKeyPair;
import org.fisco.bcos.sdk.v3.model.CryptoType;

/** Files of keys: the SDK loads what `hanse account` wrote, and that reads what the SDK wrote. */
final class Accounts {
    private static final String PASSWORD = "correct horse";

    private record Run(int code, String output) {}

    static void check(Checks checks, Chain chain) throws Exception {
        for (int type : new int[] {CryptoType.ECDSA_TYPE, CryptoType.SM_TYPE})
            for (String format : List.of("pem", "p12")) {
                String suite = type == CryptoType.SM_TYPE ? "sm" : "standard";
                ours(checks, chain, type, suite, format);
                theirs(checks, chain, type, suite, format);
            }
    }

    private static Run hanse(Chain chain, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(chain.program, "account"));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes());
        return new Run(process.waitFor(), output);
    }

    private static Path secret(Chain chain, String name, String text) throws IOException {
        return Files.writeString(chain.folder.resolve(name), text + "\n");
    }

    private static void ours(Checks checks, Chain chain, int type, String suite, String format) throws Exception {
        String folder = chain.folder.resolve("ours-" + suite + "-" + format).toString(), what = format + " of the " + suite + " suite";
        Run made = suite.equals("sm") ? hanse(chain, "new", "--accounts", folder, "--sm") : hanse(chain, "new", "--accounts", folder);
        String address = made.output.split(" ")[0];
        Path file = chain.folder.resolve(address + "-" + suite + "." + format);
        List<String> export = new ArrayList<>(List.of("export", address, file.toString(), "--accounts", folder));
        if (format.equals("p12")) export.addAll(List.of("--password-file", secret(chain, "password", PASSWORD).toString()));
        Run written = hanse(chain, export.toArray(String[]::new));
        checks.equal("hanse writes a " + what, 0, written.code);
        checks.equal("for its owner only", "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        CryptoSuite loaded = new CryptoSuite(type);
        loaded.loadAccount(format, file.toString(), PASSWORD);
        checks.equal("the SDK loads our " + what, address, loaded.getCryptoKeyPair().getAddress());
        if (format.equals("p12"))
            checks.refused("not with another password, " + suite, ".", () -> {
                loaded.loadAccount(format, file.toString(), "wrong");
                return loaded.getCryptoKeyPair().getAddress();
            });
    }

    private static void theirs(Checks checks, Chain chain, int type, String suite, String format) throws Exception {
        CryptoKeyPair key = new CryptoSuite(type).getCryptoKeyPair();
        String file = chain.folder.resolve("theirs-" + suite + "." + format).toString(), folder = chain.folder.resolve("theirs-" + suite + "-" + format).toString();
        if (format.equals("pem")) key.storeKeyPairWithPem(file);
        else key.storeKeyPairWithP12(file, PASSWORD);
        String what = format + " of the " + suite + " suite";
        if (format.equals("p12")) {
            Run wrong = hanse(chain, "import", file, "--accounts", folder, "--password-file", secret(chain, "wrong", "wrong").toString());
            checks.that("a wrong password is told, " + suite, wrong.code == 1 && wrong.output.contains("password"), wrong);
        }
        Run read = hanse(chain, "import", file, "--accounts", folder, "--password-file", secret(chain, "password", PASSWORD).toString());
        checks.that("hanse reads the SDK's " + what, read.code == 0 && read.output.contains(key.getAddress()), read);
    }
}
