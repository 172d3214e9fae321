package dev.trimaran.cli.kv;

import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The arguments of {@code kv del}, which are also used for a delete inside a transaction. */
@Command(name = "del")
final class DelOptions {

  @Mixin KeyRange range = new KeyRange();

  @Option(names = "--prev-kv", description = "Also print the deleted keys and their values.")
  boolean previous;

  DeleteRangeRequest request() {
    return DeleteRangeRequest.newBuilder()
        .setKey(range.start())
        .setRangeEnd(range.end())
        .setPrevKv(previous)
        .build();
  }
}
