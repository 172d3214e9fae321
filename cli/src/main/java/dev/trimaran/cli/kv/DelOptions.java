package dev.trimaran.cli.kv;

import dev.trimaran.admin.connection.kv.EtcdMessage;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The arguments of {@code kv del}, which are also used for a delete inside a transaction. */
@Command(name = "del")
final class DelOptions {

  @Mixin KeyRange range = new KeyRange();

  @Option(names = "--prev-kv", description = "Also print the deleted keys and their values.")
  boolean previous;

  EtcdMessage request() {
    return new EtcdMessage()
        .with("key", range.start())
        .with("range_end", range.end())
        .with("prev_kv", previous);
  }
}
