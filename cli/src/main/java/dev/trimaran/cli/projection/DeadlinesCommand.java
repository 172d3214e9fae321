package dev.trimaran.cli.projection;

import dev.trimaran.cli.model.Converters;
import dev.trimaran.cli.output.Table;
import dev.trimaran.events.toolkit.process.PendingDeadline;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trimaran process deadlines}. */
@Command(
    name = "deadlines",
    description = {
      "Lists the pending deadlines of a process manager, soonest first.",
      "The application need not be running. WAITS FOR names a stuck process or stream that you"
          + " must retry or skip before the deadline can fire."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran process deadlines billing --overdue",
      "  trimaran process deadlines billing order-7"
    })
final class DeadlinesCommand extends WorkerCommands.OnLog {
  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the process manager.")
  String name = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "KEY",
      description = "ID of the process (default: all processes).")
  @Nullable String key;

  @Option(names = "--overdue", description = "List only the deadlines that are already due.")
  boolean overdue;

  @Option(
      names = "--max",
      converter = Converters.Count.class,
      paramLabel = "N",
      description = "Maximum number of deadlines to list (default: 100).")
  long max = 100;

  @Override
  public void run() {
    List<PendingDeadline> pending =
        call(admin -> WorkerOutput.found(() -> read(admin), "trimaran process list"));
    Instant now = Instant.now();
    List<PendingDeadline> matching =
        pending.stream().filter(each -> !overdue || isOverdue(each, now)).toList();
    List<PendingDeadline> shown = matching.stream().limit(max).toList();
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("total", matching.size());
    data.put("deadlines", shown.stream().map(each -> fields(each, now)).toList());
    output().result(data, out -> table(shown, now).print(out));
    if (shown.size() < matching.size()) {
      output()
          .note(
              "Listed %s of %s deadlines; use --max for more."
                  .formatted(shown.size(), matching.size()));
    }
  }

  private List<PendingDeadline> read(WorkerAdmin admin) {
    return key == null
        ? admin.deadlines(name, Instant.MAX, Integer.MAX_VALUE)
        : admin.deadlines(name, key);
  }

  private static boolean isOverdue(PendingDeadline deadline, Instant now) {
    return !deadline.due().isAfter(now);
  }

  private static Map<String, Object> fields(PendingDeadline deadline, Instant now) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("process", deadline.process());
    data.put("name", deadline.name());
    data.put("due", deadline.due().toString());
    data.put("overdue", isOverdue(deadline, now));
    deadline.waitsFor().ifPresent(stuck -> data.put("waits_for", stuck));
    return data;
  }

  private static Table table(List<PendingDeadline> deadlines, Instant now) {
    var table = new Table("PROCESS", "DEADLINE", "DUE", "OVERDUE", "WAITS FOR");
    for (PendingDeadline each : deadlines) {
      table.row(
          WorkerOutput.oneLine(each.process()),
          WorkerOutput.oneLine(each.name()),
          each.due().truncatedTo(ChronoUnit.SECONDS),
          isOverdue(each, now) ? Duration.between(each.due(), now).toSeconds() + "s" : "-",
          each.waitsFor().map(WorkerOutput::oneLine).orElse("-"));
    }
    return table;
  }
}
