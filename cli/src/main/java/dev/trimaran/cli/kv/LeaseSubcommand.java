package dev.trimaran.cli.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.admin.connection.kv.EtcdCall;
import dev.trimaran.admin.connection.kv.EtcdMessage;
import dev.trimaran.cli.connection.ConnectionOptions;
import dev.trimaran.cli.model.Converters;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.client.failure.TrimaranException;
import java.util.Base64;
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
      EtcdMessage response =
          connection.connect().execute(EtcdCall.LEASE_GRANT, new EtcdMessage().with("TTL", ttl));
      long id = response.number("ID");
      Map<String, Object> data = data(id);
      data.put("ttl_seconds", response.number("TTL"));
      output()
          .result(
              data,
              String.format(
                  Locale.ROOT,
                  "lease %s granted with TTL(%ds)",
                  formatId(id),
                  response.number("TTL")));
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
      connection.connect().execute(EtcdCall.LEASE_REVOKE, new EtcdMessage().with("ID", lease));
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
      EtcdMessage response =
          connection
              .connect()
              .execute(
                  EtcdCall.LEASE_TIME_TO_LIVE,
                  new EtcdMessage().with("ID", lease).with("keys", keys));
      if (response.number("TTL") < 0 && response.number("grantedTTL") == 0) {
        throw TrimaranException.wrongState(
            "NOT_FOUND",
            "lease " + formatId(lease) + " has expired, was revoked or never existed",
            "trimaran kv lease list");
      }
      Map<String, Object> data = data(lease);
      data.put("ttl_seconds", response.number("TTL"));
      data.put("granted_ttl_seconds", response.number("grantedTTL"));
      List<String> attached =
          response.texts("keys").stream()
              .map(key -> new String(Base64.getDecoder().decode(key), UTF_8))
              .toList();
      if (keys) {
        data.put("keys", attached);
      }
      output().result(data, line(lease, response, attached));
    }

    private String line(long lease, EtcdMessage response, List<String> attached) {
      if (response.number("TTL") < 0) {
        return "lease " + formatId(lease) + " already expired";
      }
      String line =
          String.format(
              Locale.ROOT,
              "lease %s granted with TTL(%ds), remaining(%ds)",
              formatId(lease),
              response.number("grantedTTL"),
              response.number("TTL"));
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
          connection
              .connect()
              .execute(EtcdCall.LEASES, new EtcdMessage())
              .messages("leases")
              .stream()
              .map(lease -> formatId(lease.number("ID")))
              .toList();
      output().result(Map.of("leases", ids), out -> ids.forEach(out::println));
    }
  }
}
