package dev.trimaran.benchmarks.events;

import dev.trimaran.base.Checks;
import dev.trimaran.benchmarks.harness.Contender;
import dev.trimaran.benchmarks.harness.Durations;
import dev.trimaran.benchmarks.harness.Reading;
import dev.trimaran.benchmarks.harness.Schedule;
import dev.trimaran.benchmarks.harness.ScheduleOptions;
import dev.trimaran.benchmarks.harness.SuiteCommand;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.process.Launcher;
import dev.trimaran.benchmarks.report.Row;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran bench events}. */
@Command(
    name = "events",
    mixinStandardHelpOptions = true,
    description = {
      "Compares the event store with PostgreSQL and Kafka.",
      "Measures reads of single streams, reads of the whole log, and appends that check the stream's"
          + " expected revision. For Kafka, only appends are measured.",
      "Programs: trimaran (one node), trimaran3 (three nodes), trimaran-calls (one node, with a"
          + " separate gRPC call per append), trimaran-postgres (the toolkit's log in PostgreSQL),"
          + " trimaran-postgres-10x (the same with ten times as many events),"
          + " released (set up like the first program),"
          + " postgres (a plain table), postgres3 (a primary and two standbys), kafka."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran bench events --against trimaran-postgres,postgres",
      "  trimaran bench events --against trimaran3,postgres3 --writers 1,64"
    })
public final class EventsCommand extends SuiteCommand {

  private static final int BATCH_EVENTS = 100;
  private static final int MAX_WRITERS = 256;
  private static final String POSTGRES_LOG = "trimaran-postgres";
  private static final String LARGE_POSTGRES_LOG = POSTGRES_LOG + "-10x";
  private static final EventRow CONCURRENT_READS =
      new EventRow(EventRow.Kind.READ, 16, EventData.STREAM_EVENTS);

  @Mixin private final ScheduleOptions durations = new ScheduleOptions();

  @Option(
      names = "--settle",
      paramLabel = "SECONDS",
      converter = Durations.Seconds.class,
      description = "Each workload's share of the start-up period, as an alternative to --first.")
  private @Nullable Double settle;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      converter = Durations.Seconds.class,
      description = "Duration of the load before each measurement (default: 0.3).")
  private double ramp = 0.3;

  @Option(
      names = "--rows",
      paramLabel = "WORKLOAD",
      split = ",",
      description =
          "Comma-separated list of the workloads to measure: \"append 1\" or \"append 100\" (events"
              + " per append), read (one stream), catch_up (the whole log) or condition (an append"
              + " with a tag condition, only for trimaran-postgres). The default is all except condition.")
  private List<String> only = List.of();

  @Option(
      names = "--writers",
      paramLabel = "N",
      split = ",",
      description =
          "Comma-separated list of client counts for the workload \"append 1\" (default: 1,16,64,256).")
  private List<Integer> writers = List.of(1, 16, 64, MAX_WRITERS);

  @Option(
      names = "--data",
      paramLabel = "BYTES",
      description = "Size of each event's data, in bytes (default: 256).")
  private int dataBytes = 256;

  @Option(
      names = "--log",
      paramLabel = "N",
      description =
          "Number of events written to the log before reads are measured (default: 200000, or"
              + " 20000 with --quick).")
  private @Nullable Integer logEvents;

  @Option(
      names = "--growth",
      description =
          "Finally load ten times as many streams, and repeat the reads of 16 clients."
              + " The earlier release omits this step.")
  private boolean measuresGrowth;

  @Option(
      names = "--postgres",
      paramLabel = "DIR",
      description =
          "Directory of the PostgreSQL executables (default: the newest version on the PATH or"
              + " in /usr/lib/postgresql).")
  private String postgres = "";

  @Option(
      names = "--kafka",
      paramLabel = "DIR",
      description = "Directory of the Kafka jars (default: testing/benchmarks/kafka/target/lib).")
  private Path kafka = Launcher.inCheckout("testing/benchmarks/kafka/target/lib");

  private EventData data() {
    return new EventData(
        dataBytes, Objects.requireNonNullElse(logEvents, isQuick() ? 20_000 : 200_000));
  }

  private List<EventRow> allWorkloads() {
    List<EventRow> rows = new ArrayList<>();
    rows.add(new EventRow(EventRow.Kind.READ, 1, EventData.STREAM_EVENTS));
    rows.add(CONCURRENT_READS);
    rows.add(
        new EventRow(EventRow.Kind.CATCH_UP, 1, data().filledStreams() * EventData.STREAM_EVENTS));
    rows.add(new EventRow(EventRow.Kind.CONDITION, 1, 1));
    writers.forEach(count -> rows.add(new EventRow(EventRow.Kind.APPEND, count, 1)));
    rows.add(new EventRow(EventRow.Kind.APPEND, 1, BATCH_EVENTS));
    rows.add(new EventRow(EventRow.Kind.APPEND, 16, BATCH_EVENTS));
    return rows;
  }

  private List<EventRow> workloads() {
    return allWorkloads().stream()
        .filter(row ->
            only.isEmpty() ? row.kind() != EventRow.Kind.CONDITION : only.contains(row.name()))
        .toList();
  }

  @Override
  public List<String> programs() {
    return List.of(
        TRIMARAN,
        "trimaran3",
        "trimaran-calls",
        POSTGRES_LOG,
        LARGE_POSTGRES_LOG,
        RELEASED,
        "postgres",
        "postgres3",
        "kafka");
  }

  @Override
  protected List<String> competitors() {
    return List.of("postgres", "kafka");
  }

  @Override
  protected List<Row> rows() {
    requireRange("--writers", writers, 1, MAX_WRITERS);
    requireRange("--data", List.of(dataBytes), 1, Integer.MAX_VALUE);
    requireRange(
        "--log",
        List.of(data().logEvents()),
        EventData.STREAM_EVENTS,
        Integer.MAX_VALUE / (measuresGrowth ? Row.GROWTH : 1));
    List<String> names = allWorkloads().stream().map(EventRow::name).distinct().toList();
    for (String name : only) {
      Checks.argument(
          names.contains(name),
          "unknown row " + name + "; choose from " + String.join(", ", names));
    }
    Checks.argument(
        !only.contains("condition")
            || names().stream().allMatch(name -> setupOf(name).startsWith(POSTGRES_LOG)),
        "only the log in PostgreSQL measures the row condition; specify --against"
            + " trimaran-postgres-10x,trimaran-postgres");
    List<Row> rows = new ArrayList<>(workloads().stream().map(this::row).toList());
    if (measuresGrowth) {
      Checks.argument(
          workloads().contains(CONCURRENT_READS), "--growth measures reads; add read to --rows");
      Checks.argument(
          names().stream().noneMatch(name -> name.startsWith(POSTGRES_LOG)),
          "the log in PostgreSQL does not support --growth; specify --against"
              + " trimaran-postgres-10x,trimaran-postgres instead");
      rows.add(rows.indexOf(row(CONCURRENT_READS)) + 1, CONCURRENT_READS.row().grown());
    }
    return rows;
  }

  /** A replicated append needs a second round trip, to a follower. */
  private Row row(EventRow workload) {
    return workload.clients() == 1 && workload.events() == 1
        ? workload.row().withFloor(1, names().getFirst().endsWith("3") ? 2 : 1)
        : workload.row();
  }

  @Override
  protected Schedule schedule() {
    return durations.schedule(isQuick(), settle == null ? null : settle * workloads().size(), ramp);
  }

  @Override
  protected String method() {
    return String.format(
        Locale.ROOT,
        "A log of %,d events of %d bytes. Every write is synced to disk before it is acknowledged."
            + " Throughput counts events.",
        data().logEvents(),
        dataBytes);
  }

  /** The earlier release runs in the same setup as the program that it is compared with. */
  private String setupOf(String program) {
    String subject = names().getFirst();
    return program.equals(RELEASED) && subject.startsWith(TRIMARAN) ? subject : program;
  }

  @Override
  protected Contender contender(String program) throws IOException {
    String name = setupOf(program);
    if (name.equals("kafka")) {
      return contender(
          KafkaSystem.version(kafka), true, group -> new KafkaSystem(group, kafka, dataBytes));
    }
    int nodes = name.endsWith("3") ? 3 : 1;
    if (name.contains("postgres")) {
      Path binaries =
          postgres.isEmpty() ? PostgresSystem.newest() : Path.of(postgres).toAbsolutePath();
      String version = PostgresSystem.version(binaries) + ", standbys: " + (nodes - 1);
      if (name.startsWith(POSTGRES_LOG)) {
        int factor = name.equals(LARGE_POSTGRES_LOG) ? 10 : 1;
        requireRange(
            "--log",
            List.of(data().logEvents()),
            EventData.STREAM_EVENTS,
            Integer.MAX_VALUE / factor);
        var data = new EventData(dataBytes, factor * data().logEvents());
        Launcher launcher = launcher(program);
        Toolkit toolkit = Toolkit.load(launcher.classPath());
        return contender(
            launcher.version()
                + ", PostgresEventLog with "
                + data.logEvents()
                + " events on "
                + version,
            true,
            group -> new PostgresLogSystem(new PostgresServers(binaries, group), data, toolkit));
      }
      return contender(
          version,
          false,
          group -> new PostgresSystem(new PostgresServers(binaries, group), nodes - 1, data()));
    }
    Launcher launcher = launcher(program);
    return contender(
        launcher.version() + ", nodes: " + nodes,
        true,
        group -> new TrimaranSystem(group, launcher, nodes, name.endsWith("-calls"), data()));
  }

  private Contender contender(
      String version, boolean hasJit, Function<ServerGroup, EventSystem> create) {
    return new Contender(
        version,
        hasJit,
        turn -> {
          try (EventSystem system = create.apply(turn.newGroup())) {
            system.start();
            turn.markReady();
            system.fill();
            Turn.Load<EventRow> load =
                (row, warmUp, window, probe) ->
                    Reading.of(system.run(row, warmUp, window, probe), row.events());
            turn.measure(workloads().stream().filter(system::supports).toList(), this::row, load);
            if (measuresGrowth && !turn.isReleased() && system.supports(CONCURRENT_READS)) {
              system.grow(new EventData(dataBytes, Row.GROWTH * data().logEvents()));
              turn.measureWarm(List.of(CONCURRENT_READS), row -> row.row().grown(), load);
            }
          }
        });
  }
}
