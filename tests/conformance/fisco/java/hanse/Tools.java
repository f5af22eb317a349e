// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import org.fisco.bcos.sdk.v3.crypto.hash.Keccak256;
import org.fisco.bcos.sdk.v3.crypto.hash.SM3Hash;
import org.fisco.bcos.sdk.v3.crypto.keypair.CryptoKeyPair;
import org.fisco.bcos.sdk.v3.crypto.keypair.SM2KeyPair;
import org.fisco.bcos.sdk.v3.crypto.signature.SM2Signature;
import org.fisco.bcos.sdk.v3.crypto.signature.SM2SignatureResult;
import org.fisco.bcos.sdk.v3.crypto.vrf.Curve25519VRF;
import org.fisco.bcos.sdk.v3.crypto.vrf.VRFKeyPair;
import org.fisco.bcos.sdk.v3.utils.Hex;

/** Built-in contracts without a service class: hashes and signatures, text and numbers, the transfers of benchmarks. */
final class Tools {
    static void check(Checks checks, Chain chain) throws Exception {
        checks.part(() -> crypto(checks, chain.at("CryptoTools", address("100a"))));
        checks.part(() -> vrf(checks, chain.at("CryptoTools", address("100a"))));
        checks.part(() -> casts(checks, chain.at("CastTools", address("100f"))));
        checks.part(() -> transfers(checks, chain.at("DagTransfer", address("100c"))));
    }

    private static String address(String digits) {
        return "0x" + "0".repeat(40 - digits.length()) + digits;
    }

    private static void crypto(Checks checks, Contract tools) throws Exception {
        byte[] data = "a message".getBytes(StandardCharsets.UTF_8), empty = {};
        checks.equal("SM3 as the SDK computes it", Hex.toHexString(new SM3Hash().hash(data)), tools.ask("sm3", data));
        checks.equal("Keccak-256 as the SDK computes it", Hex.toHexString(new Keccak256().hash(data)), tools.ask("keccak256Hash", data));
        checks.equal("SM3 of nothing", Hex.toHexString(new SM3Hash().hash(empty)), tools.ask("sm3", empty));
        CryptoKeyPair key = new SM2KeyPair().generateKeyPair();
        byte[] message = new SM3Hash().hash(data);
        SM2SignatureResult signature = (SM2SignatureResult) new SM2Signature().sign(message, key);
        String point = key.getHexPublicKey();
        byte[] publicKey = Hex.decode(point.substring(point.length() - 128)); // without the 04 of an uncompressed point
        var verified = tools.results("sm2Verify", message, publicKey, signature.getR(), signature.getS());
        checks.equal("an SM2 signature of the SDK", "true " + key.getAddress(), String.join(" ", verified));
        message[0] ^= 1;
        checks.equal("not for another message", "false", tools.ask("sm2Verify", message, publicKey, signature.getR(), signature.getS()));
    }

    private static void vrf(Checks checks, Contract tools) throws Exception {
        Curve25519VRF vrf = new Curve25519VRF();
        VRFKeyPair key = vrf.createKeyPair();
        String input = "block 7", proof = vrf.generateVRFProof(key.getVrfPrivateKey(), input);
        byte[] publicKey = Hex.decode(key.getVrfPublicKey());
        var verified = tools.results("curve25519VRFVerify", input.getBytes(StandardCharsets.UTF_8), publicKey, Hex.decode(proof));
        checks.equal("a VRF proof of the SDK", "true", verified.get(0));
        checks.equal("and its random value", vrf.vrfProofToRandomValue(proof), new BigInteger(verified.get(1)));
        checks.equal("not for another input", "false", tools.ask("curve25519VRFVerify", new byte[] {7}, publicKey, Hex.decode(proof)));
    }

    private static void casts(Checks checks, Contract tools) throws Exception {
        checks.equal("text to a number", "-42", tools.ask("stringToS256", "-42"));
        checks.equal("text to an unsigned number", "42", tools.ask("stringToU256", "42"));
        checks.equal("a number to text", "-42", tools.ask("s256ToString", BigInteger.valueOf(-42)));
        checks.equal("an unsigned number to text", "42", tools.ask("u256ToString", BigInteger.valueOf(42)));
        checks.equal("text to an address", "0x" + "ab".repeat(20), tools.ask("stringToAddr", "0x" + "ab".repeat(20)));
        checks.equal("an address to text", "ab".repeat(20), tools.ask("addrToString", "0x" + "ab".repeat(20)).replace("0x", ""));
    }

    private static void transfers(Checks checks, Contract bank) throws Exception {
        checks.equal("a user with a balance", 0, code(bank, "userAdd", "anna", BigInteger.valueOf(100)));
        checks.equal("not twice", -51403, code(bank, "userAdd", "anna", BigInteger.valueOf(100)));
        checks.equal("another one", 0, code(bank, "userAdd", "ben", BigInteger.valueOf(5)));
        checks.equal("a transfer", 0, code(bank, "userTransfer", "anna", "ben", BigInteger.valueOf(60)));
        checks.equal("not more than there is", -51404, code(bank, "userTransfer", "anna", "ben", BigInteger.valueOf(60)));
        checks.equal("not from nobody", -51402, code(bank, "userTransfer", "carl", "ben", BigInteger.valueOf(1)));
        checks.equal("what is left and what came", "0 40 0 65", String.join(" ", bank.results("userBalance", "anna")) + " " + String.join(" ", bank.results("userBalance", "ben")));
        checks.equal("money is drawn", 0, code(bank, "userDraw", "ben", BigInteger.valueOf(65)));
    }

    private static int code(Contract bank, String function, Object... parameters) throws Exception {
        return new BigInteger(String.valueOf(bank.send(function, parameters).getReturnObject().get(0))).intValue();
    }
}
