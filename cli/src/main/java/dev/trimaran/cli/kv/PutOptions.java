package dev.trimaran.cli.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.raft.client.etcd.PutRequest;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments of {@code kv put}, which are also used for a put inside a transaction. */
@Command(name = "put")
final class PutOptions {

  @Parameters(index = "0", paramLabel = "KEY", description = "Key to write.")
  String key = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "VALUE",
      description = "Value to store (default: read from standard input).")
  @Nullable String value;

  @Option(
      names = "--lease",
      paramLabel = "ID",
      defaultValue = "0",
      description = "Attach the key to the lease with this hexadecimal ID (default: no lease).")
  String lease = "0";

  @Option(names = "--prev-kv", description = "Also print the previous value of the key.")
  boolean previous;

  @Option(
      names = "--ignore-value",
      description = "Keep the key's current value and change only its lease.")
  boolean ignoreValue;

  @Option(names = "--ignore-lease", description = "Keep the key attached to its current lease.")
  boolean ignoreLease;

  /**
   * Builds the put request.
   *
   * @param standardInput supplies the value if the command line has none
   */
  PutRequest request(Supplier<byte[]> standardInput) {
    byte[] bytes;
    if (ignoreValue) {
      if (value != null) {
        throw TrimaranException.usage(
            "--ignore-value keeps the current value, so VALUE would not be stored",
            "remove either --ignore-value or VALUE");
      }

      bytes = new byte[0];
    } else if (value != null) {
      bytes = value.getBytes(UTF_8);
    } else {
      bytes = standardInput.get();
    }
    return PutRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(key))
        .setValue(ByteString.copyFrom(bytes))
        .setLease(leaseId(lease))
        .setPrevKv(previous)
        .setIgnoreValue(ignoreValue)
        .setIgnoreLease(ignoreLease)
        .build();
  }

  /** Parses a hexadecimal lease ID, as printed by etcdctl. */
  static long leaseId(String text) {
    try {
      return Long.parseUnsignedLong(text, 16);
    } catch (NumberFormatException _) {
      throw TrimaranException.usage(
          "'" + text + "' is not a lease ID: lease IDs are hexadecimal", "trimaran kv lease list");
    }
  }
}
