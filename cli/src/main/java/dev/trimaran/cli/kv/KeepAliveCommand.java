package dev.trimaran.cli.kv;

import dev.trimaran.cli.connection.ConnectionOptions;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvException;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code trimaran kv lease keep-alive}, which renews a lease at intervals of one third of its TTL.
 */
@Command(
    name = "keep-alive",
    description = "Renews a lease repeatedly until you press Ctrl-C.",
    footer = {"", "Example:", "  trimaran kv lease keep-alive 694d77aa9e38260f"})
final class KeepAliveCommand extends ConsoleCommand {

  @Mixin private final ConnectionOptions connection = new ConnectionOptions();

  @Parameters(paramLabel = "ID", description = "ID of the lease, in hexadecimal.")
  String id = "";

  @Option(names = "--once", description = "Renew the lease once and exit.")
  boolean once;

  @Override
  public void run() throws InterruptedException {
    long lease = PutOptions.leaseId(id);
    try (KvClient client = connection.connect().openRequiringLeader()) {
      while (true) {
        long ttl = KvClient.join(client.keepAlive(lease)).getTTL();
        if (ttl <= 0) {
          throw TrimaranException.wrongState(
              "NOT_FOUND",
              "lease " + LeaseSubcommand.formatId(lease) + " expired or was revoked",
              "");
        }
        Map<String, Object> data = LeaseSubcommand.data(lease);
        data.put("ttl_seconds", ttl);
        output()
            .result(data, String.format(Locale.ROOT, "lease %s keepalived with TTL(%d)", id, ttl));
        if (once || console().out().checkError()) {
          return;
        }
        Thread.sleep(Math.max(ttl * 1000 / 3, 100));
      }
    } catch (KvException e) {
      throw connection.connect().error(e);
    }
  }
}
