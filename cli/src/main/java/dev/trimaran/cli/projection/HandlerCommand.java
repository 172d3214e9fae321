package dev.trimaran.cli.projection;

import dev.trimaran.cli.model.Subcommand;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.output.Table;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.toolkit.process.HandlerAdmin;
import dev.trimaran.events.toolkit.process.HandlerStatus;
import dev.trimaran.events.toolkit.process.Stuck;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trimaran handler} and its subcommands. */
@Command(
    name = "handler",
    description = {
      "Shows the lag and failures of an application's event handlers, and retries"
          + " failed events.",
      "The CLI cannot open an embedded log; use HandlerAdmin in the application."
    },
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Examples:",
      "  trimaran handler list",
      "  trimaran handler list --db postgresql://app@localhost/bank"
    })
public final class HandlerCommand {

  private HandlerCommand() {}

  public static Subcommand tree() {
    return new Subcommand(
        "handler",
        HandlerCommand::new,
        List.of(
            Subcommand.leaf("list", () -> new ListHandlers()),
            Subcommand.leaf("explain", () -> new Explain()),
            Subcommand.leaf("retry", () -> new Retry())));
  }

  @Command(
      name = "list",
      description = {
        "Lists the event handlers with their lag and their number of stuck streams.",
        "A running handler writes a checkpoint every few seconds. An old checkpoint with a held"
            + " lease means that the application has crashed or cannot reach the log."
      },
      footer = {"", "Example:", "  trimaran handler list"})
  static final class ListHandlers extends ConsoleCommand {
    @Mixin private final HandlerOptions connection = new HandlerOptions();

    @Override
    public void run() {
      List<HandlerStatus> handlers = connection.call(HandlerAdmin::list);
      output()
          .result(
              Map.of("handlers", handlers.stream().map(HandlerCommand::data).toList()),
              table(handlers)::print);
    }
  }

  @Command(
      name = "explain",
      description = "Shows a handler's stuck streams, each with its failed event and the error.",
      footer = {"", "Example:", "  trimaran handler explain mail"})
  static final class Explain extends ConsoleCommand {
    @Mixin private final HandlerOptions connection = new HandlerOptions();

    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the handler.")
    String name = "";

    @Override
    public void run() {
      HandlerStatus handler = connection.call(admin -> status(admin, name));
      output()
          .result(
              data(handler),
              out -> {
                table(List.of(handler)).print(out);
                if (!handler.stuck().isEmpty()) {
                  var streams = new Table("STREAM", "POSITION", "ERROR");
                  handler
                      .stuck()
                      .forEach(stuck ->
                          streams.row(
                              oneLine(stuck.key()), stuck.position(), oneLine(stuck.reason())));
                  out.println();
                  streams.print(out);
                }
              });
    }
  }

  @Command(
      name = "retry",
      description = {
        "Requests that a handler retry a stuck stream now.",
        "The request is stored in the log, and the application executes it when it runs."
      },
      footer = {"", "Example:", "  trimaran handler retry mail account-7"})
  static final class Retry extends ConsoleCommand {
    @Mixin private final HandlerOptions connection = new HandlerOptions();

    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the handler.")
    String name = "";

    @Parameters(index = "1", paramLabel = "STREAM", description = "Name of the stuck stream.")
    String stream = "";

    @Option(names = "--skip", description = "Skip the event that failed.")
    boolean skip;

    @Override
    public void run() {
      Stuck stuck =
          connection.call(admin -> {
            String handler = status(admin, name).name();
            return found(
                () -> skip ? admin.skip(handler, stream) : admin.retry(handler, stream),
                "trimaran handler explain " + handler);
          });
      String action = skip ? "skip" : "retry";
      Map<String, Object> data = data(stuck);
      data.put("requested", action);
      output()
          .result(
              data,
              "Requested that %s %s the event at position %s."
                  .formatted(name, action, stuck.position()));
    }
  }

  private static HandlerStatus status(HandlerAdmin admin, String name) {
    return found(() -> admin.status(name), "trimaran handler list");
  }

  private static <T> T found(Supplier<T> lookup, String hint) {
    try {
      return lookup.get();
    } catch (IllegalArgumentException e) {
      throw TrimaranException.wrongState("NOT_FOUND", String.valueOf(e.getMessage()), hint);
    }
  }

  /** Stream names and errors may contain text from the application's users. */
  private static String oneLine(String text) {
    return text.replaceAll("\\p{Cc}+", " ");
  }

  private static Table table(List<HandlerStatus> handlers) {
    var table = new Table("NAME", "POSITION", "LAG", "STUCK", "LEASE", "CHECKPOINT");
    for (HandlerStatus handler : handlers) {
      long ageSeconds = Math.max(0, Duration.between(handler.updated(), Instant.now()).toSeconds());
      table.row(
          handler.name(),
          handler.position(),
          handler.lag(),
          handler.stuck().size(),
          handler.leased() ? "held" : "free",
          ageSeconds + "s ago");
    }
    return table;
  }

  private static Map<String, Object> data(HandlerStatus handler) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("name", handler.name());
    data.put("position", handler.position());
    data.put("lag", handler.lag());
    data.put("leased", handler.leased());
    data.put("updated", handler.updated().toString());
    data.put("stuck", handler.stuck().stream().map(HandlerCommand::data).toList());
    return data;
  }

  private static Map<String, Object> data(Stuck stuck) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("stream", stuck.key());
    data.put("position", stuck.position());
    data.put("error", stuck.reason());
    return data;
  }
}
