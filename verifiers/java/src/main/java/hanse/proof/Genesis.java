// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse.proof;

import static hanse.proof.ProofException.Rule.GENESIS;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.util.Pack;
import org.bouncycastle.util.encoders.Hex;

/**
 * Rule 1: the trusted genesis, and its canonical form (docs/internals/wire/genesis.md), which a proof must carry. The
 * constructor reads the keys in canonical order and writes each as it goes. It does not check the limits that only a
 * node needs.
 */
final class Genesis {
  private static final List<String> FEATURES = List.of("evm_osaka", "write_set_root", "precompiled", "membership", "system_contracts",
      "call_address_error", "sharding", "block_hash_history", "native_limits", "native_rules", "governance", "state_trie",
      "ethereum_header", "privacy_contracts", "execution_v2", "messages_v2", "wasm", "tx_identity_v2",
      "confidential_payments", "timed_governance", "adjustable_limits", "fisco2_rules", "payment_ids",
      "explicit_grants", "no_ring_signatures", "fisco2_addresses", "fisco2_rules_v2");

  final Suite suite;
  final String chain, group, canonicalText, fingerprint;
  final Epoch firstEpoch;

  private final Ini file;
  private final StringBuilder out = new StringBuilder();
  private String section;

  Genesis(String text) throws ProofException {
    file = new Ini(text);
    begin("chain");
    String sm = choice("sm_crypto", "false", "true");
    write("sm_crypto", sm);
    suite = sm.equals("true") ? Suite.SM : Suite.STANDARD;
    chain = copyId("chain_id", "chain0");
    group = copyId("group_id", "group0");
    copyNumber("timestamp_ms", 0);
    begin("web3");
    copyNumber("chain_id", 20200);
    firstEpoch = copyConsensus();
    begin("tx");
    BigInteger gasLimit = copyNumber("gas_limit", 300_000_000);
    copyNumber("block_gas_limit", gasLimit.max(BigInteger.valueOf(1_000_000_000)));
    copyNumber("gas_price", 0);
    copyNumber("block_limit", 1000);
    copyUnlessZero("code_size_limit");
    copyUnlessZero("declared_gas_limit");
    List<String> governors = file.takeList("governance", "governor");
    copyFeatures(!governors.isEmpty());
    copyBalances();
    if (!governors.isEmpty()) copyCommittee(governors);
    if (!file.keys("import").isEmpty()) copyImport();
    file.requireAllTaken();
    canonicalText = out.toString();
    fingerprint = Hex.toHexString(sha256(canonicalText.getBytes(StandardCharsets.US_ASCII)), 0, 20);
  }

  /** docs/internals/wire/hashes.md §3.2. */
  byte[] boundHash(String tag, byte[] body) {
    return suite.hash(sized(tag), sized(chain), sized(group), body);
  }

  private static byte[] sha256(byte[] bytes) {
    SHA256Digest digest = new SHA256Digest();
    digest.update(bytes, 0, bytes.length);
    byte[] hash = new byte[32];
    digest.doFinal(hash, 0);
    return hash;
  }

  private static byte[] sized(String ascii) {
    return Bytes.join(Pack.intToBigEndian(ascii.length()), ascii.getBytes(StandardCharsets.US_ASCII));
  }

  private Epoch copyConsensus() throws ProofException {
    begin("consensus");
    copyNumber("tx_count_limit", 1000);
    copyNumber("leader_period", 1);
    copyUnlessZero("empty_blocks");
    copyUnlessZero("empty_block_period_ms");
    String kind = choice("consensus_type", "pbft", "raft", "rpbft");
    if (!kind.equals("pbft")) write("consensus_type", kind);
    long seats = Long.MAX_VALUE;
    if (kind.equals("rpbft")) {
      seats = clamped(copyNumber("epoch_sealer_num", 4));
      copyNumber("epoch_block_num", 1000);
      copyNumber("turn_ms", 10_000);
    }
    List<Epoch.Sealer> sealers = new ArrayList<>();
    List<String> nodes = file.takeList(section, "node"), observers = file.takeList(section, "observer");
    for (int i = 0; i < nodes.size(); i++) {
      String[] parts = nodes.get(i).split(":", -1);
      GENESIS.require(parts.length == 2 || parts.length == 3, "node." + i + " must be <node id>:<weight>");
      byte[] node = bytes(parts[0], Epoch.NODE_ID_SIZE);
      BigInteger weight = number(parts[1]), termWeight = number(parts.length == 3 ? parts[2] : "0");
      write("node." + i, Hex.toHexString(node) + ":" + weight + (termWeight.signum() == 0 ? "" : ":" + termWeight));
      if (i < seats) sealers.add(new Epoch.Sealer(node, clamped(weight)));
    }
    for (int i = 0; i < observers.size(); i++) write("observer." + i, Hex.toHexString(bytes(observers.get(i), Epoch.NODE_ID_SIZE)));
    return new Epoch(GENESIS, 0, 1, sealers, kind.equals("raft"));
  }

  private void copyFeatures(boolean hasGovernors) throws ProofException {
    begin("features");
    for (String feature : FEATURES) {
      String value = file.take(section, feature, feature.equals("governance") && hasGovernors ? "1" : null);
      GENESIS.require(value == null || value.equals("1"), feature + " must be 1 or omitted");
      if (value != null) write(feature, value);
    }
  }

  private void copyBalances() throws ProofException {
    begin("alloc");
    Map<String, BigInteger> balances = new TreeMap<>();
    for (String key : file.keys(section))
      GENESIS.require(balances.put(Bytes.hex(bytes(key, 20)), number(file.take(section, key, ""))) == null, key + " appears twice");
    balances.forEach(this::write);
  }

  private void copyCommittee(List<String> governors) throws ProofException {
    begin("governance");
    copyNumber("participates_rate", 51);
    copyNumber("win_rate", 51);
    copyUnlessZero("rules");
    for (int i = 0; i < governors.size(); i++) {
      String[] parts = governors.get(i).split(":", -1);
      GENESIS.require(parts.length == 2, "governor." + i + " must be <address>:<weight>");
      write("governor." + i, Bytes.hex(bytes(parts[0], 20)) + ":" + number(parts[1]));
    }
  }

  /** This verifier checks only signed blocks, which follow the imported ones. */
  private void copyImport() throws ProofException {
    begin("import");
    write("last_block", number(file.take(section, "last_block", "")));
    for (String key : List.of("last_hash", "history_hash", "state_root")) write(key, Bytes.hex(bytes(file.take(section, key, ""), 32)));
  }

  private void begin(String name) {
    out.append(section == null ? "[" : "\n[").append(name).append("]\n");
    section = name;
  }

  private void write(String key, Object value) {
    out.append(key).append(" = ").append(value).append('\n');
  }

  /** The first of the choices is the default. */
  private String choice(String key, String... choices) throws ProofException {
    String value = file.take(section, key, choices[0]).toLowerCase(Locale.ROOT);
    GENESIS.require(List.of(choices).contains(value), key + " must be one of " + String.join(", ", choices));
    return value;
  }

  private String copyId(String key, String fallback) throws ProofException {
    String id = file.take(section, key, fallback);
    GENESIS.require(id.matches("[A-Za-z0-9_-]{1,64}"), key + " must be 1 to 64 letters, digits, _ or -");
    write(key, id);
    return id;
  }

  private BigInteger copyNumber(String key, Number fallback) throws ProofException {
    BigInteger value = number(file.take(section, key, fallback.toString()));
    write(key, value);
    return value;
  }

  private void copyUnlessZero(String key) throws ProofException {
    BigInteger value = number(file.take(section, key, "0"));
    if (value.signum() != 0) write(key, value);
  }

  private static BigInteger number(String text) throws ProofException {
    GENESIS.require(text.matches("[0-9]{1,100}"), "\"" + text + "\" is not a decimal number");
    return new BigInteger(text);
  }

  private static long clamped(BigInteger number) {
    return number.min(BigInteger.valueOf(Long.MAX_VALUE)).longValue();
  }

  private static byte[] bytes(String text, int size) throws ProofException {
    byte[] bytes = Bytes.fromHex(GENESIS, text.replaceFirst("^0[xX]", ""));
    GENESIS.require(bytes.length == size, text + " must be " + size + " bytes");
    return bytes;
  }
}
