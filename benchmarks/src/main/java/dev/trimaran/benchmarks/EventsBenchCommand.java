package dev.trimaran.benchmarks;

import dev.trimaran.benchmarks.events.EventCell;
import dev.trimaran.benchmarks.events.EventProgram;
import dev.trimaran.benchmarks.events.EventPrograms;
import dev.trimaran.benchmarks.events.EventsBenchmark;
import dev.trimaran.benchmarks.events.EventsPlan;
import dev.trimaran.benchmarks.events.EventsReport;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/** {@code trimaran bench events}. */
@Command(
    name = "events",
    mixinStandardHelpOptions = true,
    description = {
      "Compares the event store with PostgreSQL and Kafka.",
      "Measures appends that check the stream's expected revision, reads of single streams, and"
          + " reads of the whole log. For Kafka, only appends are measured. All systems sync to"
          + " disk before they acknowledge a write."
    },
    footer = {"", "Example:", "  trimaran bench events --rivals trimaran,postgres --writers 1,64"})
final class EventsBenchCommand implements Callable<Integer> {

  @Spec CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--rivals",
      paramLabel = "NAME",
      split = ",",
      defaultValue = "trimaran,trimaran3,postgres,kafka",
      description =
          "Comma-separated list of the systems to compare: trimaran (one node), trimaran3 (three"
              + " nodes), trimaran-calls (one node, with a separate gRPC call per append), released"
              + " (an earlier Trimaran release), postgres, postgres3 (a primary and two standbys)"
              + " or kafka. The first system is compared with each of the others (default:"
              + " ${DEFAULT-VALUE}).")
  List<String> rivals = List.of();

  @Option(
      names = "--rounds",
      paramLabel = "N",
      defaultValue = "3",
      description = "Number of times each measurement is repeated (default: 3).")
  int rounds;

  @Option(
      names = "--seconds",
      paramLabel = "SECONDS",
      converter = Durations.Seconds.class,
      defaultValue = "4",
      description = "Duration of each measurement, in seconds (default: 4).")
  double seconds;

  @Option(
      names = "--settle",
      paramLabel = "SECONDS",
      converter = Durations.Seconds.class,
      defaultValue = "4",
      description =
          "Duration of the initial warm-up of each workload on each system, in seconds. It runs"
              + " once, before all measurements (default: 4).")
  double settle;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      converter = Durations.Seconds.class,
      defaultValue = "2",
      description = "Duration of the warm-up before each measurement, in seconds (default: 2).")
  double warmUp;

  @Option(
      names = "--rows",
      paramLabel = "WORKLOAD",
      split = ",",
      description =
          "Comma-separated list of the workloads to measure: \"append 1\" or \"append 100\" (events"
              + " per append), read (one stream) or catch_up (the whole log). By default, all are"
              + " measured.")
  Set<String> rows = Set.of();

  @Option(
      names = "--writers",
      paramLabel = "N",
      split = ",",
      defaultValue = "1,16,64,256",
      description =
          "Comma-separated list of client counts for the workload that appends one event at a time."
              + " The workload runs once for each count (default: ${DEFAULT-VALUE}).")
  List<Integer> writers = List.of();

  @Option(
      names = "--data",
      paramLabel = "BYTES",
      defaultValue = "256",
      description = "Size of each event's data, in bytes (default: 256).")
  int data;

  @Option(
      names = "--log",
      paramLabel = "N",
      defaultValue = "200000",
      description =
          "Number of events written to the log before reads are measured (default: 200000).")
  int log;

  @Option(
      names = "--trimaran",
      paramLabel = "PATH",
      defaultValue = "",
      description =
          "Path of the trimaran script to benchmark (default: the script that started this"
              + " command).")
  String trimaran = "";

  @Option(
      names = "--released",
      paramLabel = "PATH",
      defaultValue = "",
      description =
          "Path of the trimaran script of an earlier release. It is used when --rivals includes"
              + " \"released\".")
  String released = "";

  @Option(
      names = "--postgres",
      paramLabel = "DIR",
      defaultValue = "",
      description =
          "Directory of the PostgreSQL executables (default: /usr/lib/postgresql/15/bin).")
  String postgres = "";

  @Option(
      names = "--kafka",
      paramLabel = "DIR",
      defaultValue = "",
      description = "Directory of the Kafka jars. It is required when --rivals includes \"kafka\".")
  String kafka = "";

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      defaultValue = "table",
      description = "Output format: table or json (default: table).")
  ResultFormat output = ResultFormat.table;

  @Override
  public Integer call() throws Exception {
    var plan = new EventsPlan(rounds, seconds, settle, warmUp, rows, writers, data, log);
    List<EventProgram> found = new ArrayList<>();
    for (String name : rivals) {
      found.add(EventPrograms.forName(name, trimaran, released, postgres, kafka));
    }
    PrintWriter err = spec.commandLine().getErr();
    PrintWriter out = spec.commandLine().getOut();
    for (EventProgram rival : found) {
      err.println(rival.name() + ": " + rival.version());
    }
    List<EventCell> cells =
        new EventsBenchmark(
                plan,
                line -> {
                  err.println(line);
                  err.flush();
                })
            .run(found);
    switch (output) {
      case table -> out.print(new EventsReport(plan, cells).table());
      case json -> out.println(json(plan, found, cells));
    }
    out.flush();
    return cells.stream().anyMatch(cell -> cell.errors() > 0) ? 1 : 0;
  }

  private static String json(EventsPlan plan, List<EventProgram> rivals, List<EventCell> cells) {
    Map<String, Object> root = new LinkedHashMap<>();
    root.put("plan", plan);
    root.put(
        "rivals", rivals.stream().map(rival -> rival.name() + ": " + rival.version()).toList());
    root.put("cells", cells);
    return JsonMapper.builder().build().writerWithDefaultPrettyPrinter().writeValueAsString(root);
  }
}
