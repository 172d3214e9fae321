package dev.trimaran.cli.projection;

import dev.trimaran.cli.model.Subcommand;
import dev.trimaran.cli.output.Confirmation;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.output.Table;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.process.Stuck;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.process.WorkerStatus;
import dev.trimaran.events.toolkit.status.Lag;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trimaran handler} and {@code trimaran process}, which share most subcommands. */
public final class WorkerCommands {
  private static final String EXAMPLE = "  trimaran ${PARENT-COMMAND-NAME} ";
  private static final String EMBEDDED =
      "The CLI cannot open an embedded log; use WorkerAdmin in the application.";
  private static final String STORED =
      "The request is stored in the log, and the application executes it when it runs.";

  /** The command's name, the JSON field of its list, and the word for what can be stuck. */
  record Kind(
      String name,
      String plural,
      String key,
      boolean hasDeadlines,
      Function<EventLog, WorkerAdmin> admin) {
    static Kind handlers() {
      return new Kind("handler", "handlers", "stream", false, WorkerAdmin::handlers);
    }
  }

  record Measured(WorkerStatus status, Optional<Lag> lag) {
    static Measured of(WorkerAdmin admin, WorkerStatus status) {
      return new Measured(status, WorkerOutput.found(() -> admin.lag(status.name()), ""));
    }
  }

  private WorkerCommands() {}

  @Command(
      name = "handler",
      description = {
        "Shows the lag and failures of an application's event handlers, and controls them.",
        EMBEDDED
      },
      synopsisSubcommandLabel = "COMMAND",
      footer = {
        "",
        "Examples:",
        "  trimaran handler list",
        "  trimaran handler list --db postgresql://app@localhost/bank"
      })
  static final class Handlers {}

  @Command(
      name = "process",
      description = {
        "Shows the lag and failures of an application's process managers, and controls them.",
        EMBEDDED
      },
      synopsisSubcommandLabel = "COMMAND",
      footer = {
        "",
        "Examples:",
        "  trimaran process list",
        "  trimaran process list --db postgresql://app@localhost/bank"
      })
  static final class Processes {}

  public static Subcommand handlers() {
    return new Subcommand("handler", () -> new Handlers(), leaves(() -> Kind.handlers()));
  }

  public static Subcommand processes() {
    Supplier<Kind> kind =
        () -> new Kind("process", "processes", "process", true, WorkerAdmin::processes);
    List<Subcommand> leaves = new ArrayList<>(leaves(kind));
    leaves.add(Subcommand.leaf("deadlines", () -> new DeadlinesCommand().of(kind)));
    leaves.add(Subcommand.leaf("erase", () -> new EraseCommand().of(kind)));
    return new Subcommand("process", () -> new Processes(), leaves);
  }

  /** The kind is created late, so that other subcommands do not load the toolkit. */
  private static List<Subcommand> leaves(Supplier<Kind> kind) {
    return List.of(
        Subcommand.leaf("list", () -> new ListWorkers().of(kind)),
        Subcommand.leaf("explain", () -> new Explain().of(kind)),
        Subcommand.leaf("retry", () -> new Retry().of(kind)),
        Subcommand.leaf("skip", () -> new Skip().of(kind)),
        Subcommand.leaf("reset", () -> new Reset().of(kind)),
        Subcommand.leaf("delete", () -> new Delete().of(kind)));
  }

  abstract static class OnLog extends ConsoleCommand {
    @Mixin private final LogOptions connection = new LogOptions();
    private @Nullable Kind kind;

    OnLog of(Supplier<Kind> given) {
      kind = given.get();
      return this;
    }

    Kind kind() {
      return Objects.requireNonNull(kind);
    }

    <T> T call(Function<WorkerAdmin, T> work) {
      return connection.call(log -> work.apply(kind().admin().apply(log)));
    }

    Map<String, Object> data(Measured measured) {
      WorkerStatus worker = measured.status();
      Map<String, Object> data = new LinkedHashMap<>();
      data.put("name", worker.name());
      data.put("position", worker.position());
      measured.lag().ifPresent(lag -> data.put("lag", lag.inputs()));
      data.put("leased", worker.leased());
      data.put("updated", worker.updated().orElseThrow().toString());
      data.put(
          "stuck",
          worker.stuck().stream().map(stuck -> WorkerOutput.data(kind().key(), stuck)).toList());
      WorkerOutput.addProblems(data, kind().key(), worker);
      measured.lag().ifPresent(lag -> LagOutput.add(data, lag));
      return data;
    }
  }

  abstract static class OnWorker extends OnLog {
    @Parameters(
        index = "0",
        paramLabel = "NAME",
        description = "Name of the handler or process manager.")
    String name = "";

    WorkerStatus status(WorkerAdmin admin) {
      return WorkerOutput.found(() -> admin.status(name), "trimaran " + kind().name() + " list");
    }
  }

  @Command(
      name = "list",
      description = {
        "Lists the workers with their lag, and the numbers of stuck inputs and hung calls.",
        "LAG counts the waiting events and overdue deadlines, except those of stuck streams or"
            + " processes, and ~ marks an estimate. OLDEST is how long the oldest input has waited,"
            + " even if it is stuck.",
        "An idle worker writes no checkpoint. An old checkpoint together with a lag means that the"
            + " application has stopped or cannot reach the log."
      },
      footer = {"", "Example:", EXAMPLE + "list"})
  static final class ListWorkers extends OnLog {
    @Override
    public void run() {
      List<Measured> workers =
          call(admin -> admin.list().stream().map(each -> Measured.of(admin, each)).toList());
      output()
          .result(
              Map.of(kind().plural(), workers.stream().map(this::data).toList()),
              table(kind(), workers)::print);
    }
  }

  @Command(
      name = "explain",
      description = "Shows the stuck streams or processes with their errors, and any hung call.",
      footer = {"", "Example:", EXAMPLE + "explain billing"})
  static final class Explain extends OnWorker {
    @Override
    public void run() {
      Measured measured = call(admin -> Measured.of(admin, status(admin)));
      output().result(data(measured), out -> explain(out, kind(), measured));
    }
  }

  abstract static class OnStuck extends OnWorker {
    static final String KEY = "Name of the stuck stream, or ID of the stuck process.";

    void request(String key, boolean skip) {
      Stuck stuck =
          call(
              admin -> WorkerOutput.request(admin, status(admin).name(), key, skip, kind().name()));
      WorkerOutput.printRequest(output(), name, kind().key(), stuck, skip);
    }
  }

  @Command(
      name = "retry",
      description = {"Requests that a stuck stream or process be retried now.", STORED},
      footer = {
        "",
        "Examples:",
        EXAMPLE + "retry billing order-7",
        EXAMPLE + "retry billing --all"
      })
  static final class Retry extends OnStuck {
    @Parameters(index = "1", arity = "0..1", paramLabel = "KEY", description = KEY)
    @Nullable String key;

    @Option(names = "--all", description = "Retry all streams or processes that are stuck.")
    boolean all;

    @Option(names = "--skip", description = "Skip the input that failed, like the subcommand skip.")
    boolean skip;

    @Override
    public void run() {
      WorkerOutput.checkRetry(kind().name(), key != null, all, skip);
      if (key != null) {
        request(key, skip);
      } else {
        List<Stuck> stuck =
            call(admin ->
                WorkerOutput.found(
                    () -> admin.retryAll(name), "trimaran " + kind().name() + " list"));
        WorkerOutput.printRequests(output(), name, kind().key(), stuck, false);
      }
    }
  }

  @Command(
      name = "skip",
      description = {
        "Requests that a stuck stream or process continue without the input that failed.",
        STORED
      },
      footer = {"", "Examples:", EXAMPLE + "skip billing order-7", EXAMPLE + "skip billing --all"})
  static final class Skip extends OnStuck {
    @Parameters(index = "1", arity = "0..1", paramLabel = "KEY", description = KEY)
    @Nullable String key;

    @Option(
        names = "--all",
        description = "Skip the failed input of every stream or process that is stuck.")
    boolean all;

    @Mixin private final Confirmation confirmation = new Confirmation();

    @Override
    public void run() {
      WorkerOutput.checkKeyOrAll(kind().name() + " skip", key != null, all);
      if (key != null) {
        request(key, true);
        return;
      }
      List<Stuck> skipped =
          call(admin -> {
            confirmation.require(console(), WorkerOutput.skipLoss(status(admin)));
            return admin.skipAll(name);
          });
      WorkerOutput.printRequests(output(), name, kind().key(), skipped, true);
    }
  }

  abstract static class Confirmed extends OnWorker {
    @Mixin private final Confirmation confirmation = new Confirmation();

    void change(String field, String loss, BiConsumer<WorkerAdmin, String> action) {
      call(admin -> {
        confirmation.require(console(), status(admin).name() + loss);
        action.accept(admin, name);
        return true;
      });
      output().result(Map.of(kind().name(), name, field, true), "OK");
    }
  }

  @Command(
      name = "reset",
      description = {
        "Makes a worker start again at the first event of the log.",
        "A handler repeats its calls. A process keeps its state, and receives only new inputs."
      },
      footer = {"", "Example:", EXAMPLE + "reset billing"})
  static final class Reset extends Confirmed {
    @Override
    public void run() {
      change(
          "reset",
          " will act on all events in the log, even those from before its first start.",
          WorkerAdmin::reset);
    }
  }

  @Command(
      name = "delete",
      description = {
        "Deletes the checkpoint of a worker that you have removed or renamed.",
        "A running instance stops. If the worker is started again, it is a new worker."
      },
      footer = {"", "Example:", EXAMPLE + "delete billing"})
  static final class Delete extends Confirmed {
    @Override
    public void run() {
      change(
          "removed", " will lose its position and its list of stuck inputs.", WorkerAdmin::delete);
    }
  }

  static void explain(PrintStream out, Kind kind, Measured measured) {
    WorkerStatus worker = measured.status();
    table(kind, List.of(measured)).print(out);
    WorkerOutput.printProblems(out, worker);
    if (!worker.stuck().isEmpty()) {
      var keys = new Table(kind.key().toUpperCase(Locale.ROOT), "POSITION", "ERROR");
      worker
          .stuck()
          .forEach(stuck ->
              keys.row(
                  WorkerOutput.oneLine(stuck.key()),
                  stuck.position(),
                  WorkerOutput.oneLine(stuck.reason())));
      out.println();
      keys.print(out);
    }
  }

  private static Table table(Kind kind, List<Measured> workers) {
    List<String> titles =
        new ArrayList<>(
            List.of("NAME", "POSITION", "LAG", "STUCK", "LEASE", "CHECKPOINT", "HUNG", "OLDEST"));
    if (kind.hasDeadlines()) {
      titles.add("OVERDUE");
    }
    var table = new Table(titles.toArray(String[]::new));
    for (Measured measured : workers) {
      WorkerStatus worker = measured.status();
      long ageSeconds =
          Math.max(0, Duration.between(worker.updated().orElseThrow(), Instant.now()).toSeconds());
      List<Object> cells =
          new ArrayList<>(
              List.of(
                  WorkerOutput.oneLine(worker.name()),
                  worker.position(),
                  LagOutput.inputs(measured.lag()),
                  worker.stuck().size(),
                  worker.leased() ? "held" : "free",
                  ageSeconds + "s ago",
                  worker.hung().size(),
                  LagOutput.age(measured.lag())));
      if (kind.hasDeadlines()) {
        cells.add(LagOutput.overdue(measured.lag()));
      }
      table.row(cells.toArray());
    }
    return table;
  }
}
