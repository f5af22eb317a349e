// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse.proof;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What a proof proves. It is immutable, and bytes are lower-case hex after {@code 0x}. The proof chooses its subject, so
 * the caller compares the address, row or transaction here with the one that it asked for.
 */
public final class Facts {
  /** The first 40 hex digits of the SHA-256 of the canonical genesis, without {@code 0x}. */
  public final String fingerprint;
  public final String chain, group;
  public final long epoch;
  public final Block block;
  /** An {@link Account}, a {@link Row} or a {@link Transaction}; empty where only the header is proved. */
  public final Optional<Fact> fact;

  Facts(Genesis genesis, Epoch epoch, Header header, Fact fact) {
    this.fingerprint = genesis.fingerprint;
    this.chain = genesis.chain;
    this.group = genesis.group;
    this.epoch = epoch.number;
    this.block = new Block(header);
    this.fact = Optional.ofNullable(fact);
  }

  /** The fact, if it is of this kind. */
  public <T extends Fact> Optional<T> as(Class<T> kind) {
    return fact.filter(kind::isInstance).map(kind::cast);
  }

  public interface Fact {}

  public static final class Block {
    public final long number;
    /** Milliseconds since 1970 by the proposer's clock. */
    public final long timeMs;
    public final String hash, stateRoot;
    /** The hash that the Web3 port shows, in a group with the feature {@code ethereum_header}. */
    public final Optional<String> ethereumHash;
    /** The node ids of those who signed, without {@code 0x}. */
    public final List<String> signers;

    Block(Header header) {
      number = header.number;
      timeMs = header.timeMs;
      hash = Bytes.hex(header.hash);
      stateRoot = Bytes.hex(header.stateRoot);
      ethereumHash = Optional.ofNullable(header.ethereumHash).map(Bytes::hex);
      signers = List.copyOf(header.signers);
    }
  }

  /** An account after the block. One that does not exist has the values of an empty one. */
  public static final class Account implements Fact {
    public final String address, storageRoot, codeHash;
    public final boolean exists;
    public final BigInteger nonce, balance;
    public final List<Slot> slots;

    Account(byte[] address, boolean exists, BigInteger nonce, BigInteger balance, byte[] storageRoot, byte[] codeHash,
        List<Slot> slots) {
      this.address = Bytes.hex(address);
      this.exists = exists;
      this.nonce = nonce;
      this.balance = balance;
      this.storageRoot = Bytes.hex(storageRoot);
      this.codeHash = Bytes.hex(codeHash);
      this.slots = List.copyOf(slots);
    }
  }

  public static final class Slot {
    public final String slot, value;

    Slot(byte[] slot, byte[] value) {
      this.slot = Bytes.hex(slot);
      this.value = Bytes.hex(value);
    }
  }

  public static final class Row implements Fact {
    public final String table, row;
    /** Empty where the table has no such row. */
    public final Optional<String> value;

    Row(String table, byte[] row, byte[] value) {
      this.table = table;
      this.row = Bytes.hex(row);
      this.value = Optional.ofNullable(value).map(Bytes::hex);
    }
  }

  public static final class Transaction implements Fact {
    /** Its place in the block. */
    public final long index;
    public final String hash, from, input;
    /** Empty where it creates a contract. */
    public final Optional<String> to;
    public final BigInteger value;
    /** Without a receipt the proof does not say whether the transaction succeeded. */
    public final Optional<Receipt> receipt;
    /** In the proof of an event, its place among the receipt's logs. */
    public final OptionalInt log;

    Transaction(long index, TransactionLeaf leaf, Receipt receipt, OptionalInt log) {
      this.index = index;
      this.hash = Bytes.hex(leaf.hash);
      this.from = Bytes.hex(leaf.sender);
      this.to = leaf.to.length == 0 ? Optional.empty() : Optional.of(Bytes.hex(leaf.to));
      this.value = leaf.value;
      this.input = Bytes.hex(leaf.input);
      this.receipt = Optional.ofNullable(receipt);
      this.log = log;
    }
  }

  public static final class Receipt {
    public final boolean succeeded;
    public final BigInteger cumulativeGasUsed;
    public final List<Log> logs;

    Receipt(boolean succeeded, BigInteger cumulativeGasUsed, List<Log> logs) {
      this.succeeded = succeeded;
      this.cumulativeGasUsed = cumulativeGasUsed;
      this.logs = List.copyOf(logs);
    }
  }

  public static final class Log {
    public final String address, data;
    public final List<String> topics;

    Log(byte[] address, List<String> topics, byte[] data) {
      this.address = Bytes.hex(address);
      this.topics = List.copyOf(topics);
      this.data = Bytes.hex(data);
    }
  }
}
