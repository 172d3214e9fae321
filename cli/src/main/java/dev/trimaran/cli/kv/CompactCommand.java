package dev.trimaran.cli.kv;

import dev.trimaran.cli.connection.ConnectionOptions;
import dev.trimaran.cli.model.Converters;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.raft.client.etcd.CompactionRequest;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trimaran kv compact}. */
@Command(
    name = "compact",
    description =
        "Discards old versions of all keys, so that revisions before REV can no longer be read.",
    footer = {"", "Example:", "  trimaran kv compact 1000"})
public final class CompactCommand extends ConsoleCommand {

  @Mixin private final ConnectionOptions connection = new ConnectionOptions();

  @Parameters(
      paramLabel = "REV",
      converter = Converters.Count.class,
      description = "Oldest revision that remains readable.")
  long revision;

  @Option(
      names = "--physical",
      description = "Wait until the discarded history has been removed from memory.")
  boolean physical;

  @Override
  public void run() {
    var request =
        CompactionRequest.newBuilder().setRevision(revision).setPhysical(physical).build();
    var response = connection.connect().execute(client -> client.compact(request));
    output()
        .result(
            Map.of("header", Kvs.header(response.getHeader()), "compacted", revision),
            "compacted revision " + revision);
  }
}
