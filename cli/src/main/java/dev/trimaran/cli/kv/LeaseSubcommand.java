package dev.trimaran.cli.kv;

import com.google.protobuf.ByteString;
import dev.trimaran.cli.connection.ConnectionOptions;
import dev.trimaran.cli.model.Converters;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseRevokeRequest;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveRequest;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The lease subcommands that send a single request. */
abstract sealed class LeaseSubcommand extends ConsoleCommand {

  @Mixin final ConnectionOptions connection = new ConnectionOptions();

  static Map<String, Object> data(long id) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("id", formatId(id));
    return data;
  }

  /** Formats a lease ID in hexadecimal, as etcdctl does. */
  static String formatId(long id) {
    return Long.toHexString(id);
  }

  /** {@code trimaran kv lease grant}. */
  @Command(
      name = "grant",
      description = "Creates a lease and prints its ID.",
      footer = {"", "Example:", "  trimaran kv lease grant 60"})
  static final class Grant extends LeaseSubcommand {

    @Parameters(
        paramLabel = "TTL",
        converter = Converters.WholeSeconds.class,
        description =
            "Time to live, in seconds. The lease expires unless it is renewed within this time.")
    long ttl;

    @Override
    public void run() {
      var request = LeaseGrantRequest.newBuilder().setTTL(ttl).build();
      var response = connection.connect().execute(client -> client.leaseGrant(request));
      long id = response.getID();
      Map<String, Object> data = data(id);
      data.put("ttl_seconds", response.getTTL());
      output()
          .result(
              data,
              String.format(
                  Locale.ROOT, "lease %s granted with TTL(%ds)", formatId(id), response.getTTL()));
    }
  }

  /** {@code trimaran kv lease revoke}. */
  @Command(
      name = "revoke",
      description = "Revokes a lease and deletes the keys attached to it.",
      footer = {"", "Example:", "  trimaran kv lease revoke 694d77aa9e38260f"})
  static final class Revoke extends LeaseSubcommand {

    @Parameters(paramLabel = "ID", description = "ID of the lease, in hexadecimal.")
    String id = "";

    @Override
    public void run() {
      long lease = PutOptions.leaseId(id);
      var request = LeaseRevokeRequest.newBuilder().setID(lease).build();
      connection.connect().execute(client -> client.leaseRevoke(request));
      output().result(data(lease), "lease " + formatId(lease) + " revoked");
    }
  }

  /** {@code trimaran kv lease timetolive}. */
  @Command(
      name = "timetolive",
      description = "Prints the remaining time to live of a lease.",
      footer = {"", "Example:", "  trimaran kv lease timetolive 694d77aa9e38260f --keys"})
  static final class TimeToLive extends LeaseSubcommand {

    @Parameters(paramLabel = "ID", description = "ID of the lease, in hexadecimal.")
    String id = "";

    @Option(names = "--keys", description = "Also list the keys attached to the lease.")
    boolean keys;

    @Override
    public void run() {
      long lease = PutOptions.leaseId(id);
      var request = LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(keys).build();
      var response = connection.connect().execute(client -> client.leaseTimeToLive(request));
      if (response.getTTL() < 0 && response.getGrantedTTL() == 0) {
        throw TrimaranException.wrongState(
            "NOT_FOUND",
            "lease " + formatId(lease) + " has expired, was revoked or never existed",
            "trimaran kv lease list");
      }
      Map<String, Object> data = data(lease);
      data.put("ttl_seconds", response.getTTL());
      data.put("granted_ttl_seconds", response.getGrantedTTL());
      List<String> attached =
          response.getKeysList().stream().map(ByteString::toStringUtf8).toList();
      if (keys) {
        data.put("keys", attached);
      }
      output().result(data, line(lease, response, attached));
    }

    private String line(long lease, LeaseTimeToLiveResponse response, List<String> attached) {
      if (response.getTTL() < 0) {
        return "lease " + formatId(lease) + " already expired";
      }
      String line =
          String.format(
              Locale.ROOT,
              "lease %s granted with TTL(%ds), remaining(%ds)",
              formatId(lease),
              response.getGrantedTTL(),
              response.getTTL());
      return keys ? line + ", attached keys(" + String.join(" ", attached) + ")" : line;
    }
  }

  /** {@code trimaran kv lease list}. */
  @Command(
      name = "list",
      description = "Lists the IDs of all leases.",
      footer = {"", "Example:", "  trimaran kv lease list"})
  static final class ListAll extends LeaseSubcommand {

    @Override
    public void run() {
      List<String> ids =
          connection.connect().execute(KvClient::leases).getLeasesList().stream()
              .map(lease -> formatId(lease.getID()))
              .toList();
      output().result(Map.of("leases", ids), out -> ids.forEach(out::println));
    }
  }
}
