package dev.trimaran.cli.projection;

import dev.trimaran.cli.model.Subcommand;
import dev.trimaran.cli.output.Confirmation;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.output.Table;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.toolkit.process.JobAdmin;
import dev.trimaran.events.toolkit.process.JobStatus;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import java.io.PrintStream;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code trimaran job}. */
@Command(
    name = "job",
    description = {
      "Shows the last and the next run of an application's scheduled jobs, and controls them.",
      "The CLI cannot open an embedded log; use JobAdmin in the application."
    },
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Examples:",
      "  trimaran job list",
      "  trimaran job list --db postgresql://app@localhost/bank"
    })
public final class JobCommands {

  private static final String STORED =
      "The request is stored in the log, and the application executes it when it runs.";
  private static final String NONE = "-";

  private JobCommands() {}

  public static Subcommand tree() {
    return new Subcommand(
        "job",
        () -> new JobCommands(),
        List.of(
            Subcommand.leaf("list", () -> new ListJobs()),
            Subcommand.leaf("explain", () -> new Explain()),
            Subcommand.leaf("run", () -> new Run()),
            Subcommand.leaf("retry", () -> new Retry()),
            Subcommand.leaf("skip", () -> new Skip()),
            Subcommand.leaf("delete", () -> new Delete())));
  }

  abstract static class OnLog extends ConsoleCommand {
    @Mixin private final LogOptions connection = new LogOptions();

    <T> T call(Function<JobAdmin, T> work) {
      return connection.call(
          log -> WorkerOutput.found(() -> work.apply(WorkerAdmin.jobs(log)), "trimaran job list"));
    }
  }

  abstract static class OnJob extends OnLog {
    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the job.")
    String name = "";

    void printRequest(String action, String text) {
      output().result(Map.of("job", name, "requested", action), text);
    }
  }

  @Command(
      name = "list",
      description = {
        "Lists the jobs with their last run, its outcome and any error, and their next run.",
        "A run is named by its planned time, in UTC. A next run in the past means that the"
            + " job is stuck or still running, or that no instance runs it."
      },
      footer = {"", "Example:", "  trimaran job list"})
  static final class ListJobs extends OnLog {

    @Override
    public void run() {
      List<JobStatus> jobs =
          call(admin -> admin.list().stream().map(each -> admin.job(each.name())).toList());
      output()
          .result(
              Map.of("jobs", jobs.stream().map(JobCommands::data).toList()),
              out -> print(out, jobs));
    }
  }

  @Command(
      name = "explain",
      description = "Shows one job, with the error of a stuck run.",
      footer = {"", "Example:", "  trimaran job explain invoices"})
  static final class Explain extends OnJob {

    @Override
    public void run() {
      JobStatus job = call(admin -> admin.job(name));
      output().result(data(job), out -> print(out, List.of(job)));
    }
  }

  @Command(
      name = "run",
      description = {"Requests an additional run of a job now.", STORED},
      footer = {"", "Example:", "  trimaran job run invoices"})
  static final class Run extends OnJob {

    @Override
    public void run() {
      boolean waits =
          call(admin -> {
            admin.runNow(name);
            return !admin.status(name).stuck().isEmpty();
          });
      printRequest(
          "run", "Requested a run of " + name + (waits ? ", which waits for the stuck run." : "."));
    }
  }

  @Command(
      name = "retry",
      description = {"Requests that a job's stuck run be retried now.", STORED},
      footer = {"", "Example:", "  trimaran job retry invoices"})
  static final class Retry extends OnJob {

    @Override
    public void run() {
      if (call(admin -> admin.retryAll(name)).isEmpty()) {
        throw TrimaranException.wrongState(
            "WRONG_STATE",
            "job " + name + " has no stuck run",
            "for another run: trimaran job run " + name);
      }
      printRequest("retry", "Requested that " + name + " retry its stuck run.");
    }
  }

  @Command(
      name = "skip",
      description = {
        "Skips a job's stuck or unfinished run, or a planned run.",
        "A call in progress is not interrupted, but it is not repeated if it fails."
      },
      footer = {
        "",
        "Examples:",
        "  trimaran job skip invoices",
        "  trimaran job skip invoices 2030-01-01T01:30:00Z"
      })
  static final class Skip extends OnJob {
    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "TIME",
        description =
            "Planned time of the run, as the subcommand list shows it. The default is the stuck run.")
    @Nullable String time;

    @Override
    public void run() {
      Instant skipped =
          call(admin -> {
            Instant period = time == null ? stuckPeriod(admin.job(name)) : parse(time);
            admin.skipRun(name, period);
            return period;
          });
      output()
          .result(
              Map.of("job", name, "skipped", skipped.toString()),
              "Skipped the run of " + name + " for " + skipped + ".");
    }

    private static Instant parse(String text) {
      try {
        return Instant.parse(text);
      } catch (DateTimeParseException _) {
        throw TrimaranException.usage(
            "'" + text + "' is not a time such as 2030-01-01T01:30:00Z", "trimaran job list");
      }
    }

    private static Instant stuckPeriod(JobStatus job) {
      return job.lastRun()
          .filter(run -> run.outcome() == JobStatus.Outcome.STUCK)
          .map(JobStatus.Run::period)
          .orElseThrow(() ->
              TrimaranException.wrongState(
                  "WRONG_STATE",
                  "job " + job.name() + " has no stuck run",
                  "name the run to skip, as in: trimaran job skip "
                      + job.name()
                      + " "
                      + text(job.nextRun())));
    }
  }

  @Command(
      name = "delete",
      description = {
        "Deletes the state of a job that you have removed or renamed.",
        "A running instance stops. If the job is started again, it is a new job."
      },
      footer = {"", "Example:", "  trimaran job delete invoices"})
  static final class Delete extends OnJob {
    @Mixin private final Confirmation confirmation = new Confirmation();

    @Override
    public void run() {
      call(admin -> {
        confirmation.require(
            console(),
            admin.status(name).name() + " will lose its unfinished run and its missed periods.");
        admin.delete(name);
        return true;
      });
      output().result(Map.of("job", name, "removed", true), "OK");
    }
  }

  private static Map<String, Object> data(JobStatus job) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("name", job.name());
    data.put("schedule", job.schedule());
    job.nextRun().ifPresent(next -> data.put("next_run", next.toString()));
    data.put("requested", job.requested());
    job.lastRun()
        .ifPresent(run -> {
          data.put("last_run", run.period().toString());
          data.put("outcome", outcome(run));
          data.put("started", run.started().toString());
          run.finished().ifPresent(time -> data.put("finished", time.toString()));
          run.failure().ifPresent(reason -> data.put("error", reason));
        });
    job.lastSuccess().ifPresent(time -> data.put("last_success", time.toString()));
    return data;
  }

  private static void print(PrintStream out, List<JobStatus> jobs) {
    var table = new Table("NAME", "SCHEDULE", "LAST RUN", "OUTCOME", "NEXT RUN");
    for (JobStatus job : jobs) {
      table.row(
          job.name(),
          job.schedule(),
          text(job.lastRun().map(JobStatus.Run::period)),
          job.lastRun().map(JobCommands::outcome).orElse(NONE),
          job.requested() ? "requested" : text(job.nextRun()));
    }
    table.print(out);
    for (JobStatus job : jobs) {
      job.lastRun()
          .flatMap(JobStatus.Run::failure)
          .ifPresent(reason -> out.printf("%n%s: %s%n", job.name(), WorkerOutput.oneLine(reason)));
    }
  }

  private static String outcome(JobStatus.Run run) {
    return run.outcome().name().toLowerCase(Locale.ROOT);
  }

  private static String text(Optional<Instant> time) {
    return time.map(Instant::toString).orElse(NONE);
  }
}
