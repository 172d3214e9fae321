package dev.trimaran.benchmarks.harness;

import dev.trimaran.benchmarks.report.Row;
import java.util.List;
import java.util.Map;

/**
 * Everything that the runner needs to run one benchmark.
 *
 * @param method a description of the workloads and their settings
 * @param contenders the programs by name. The first one is compared with the others
 * @param notes remarks for the report, such as the competitors that are not installed
 */
public record Suite(
    String name,
    String method,
    int rounds,
    Schedule schedule,
    List<Row> rows,
    Map<String, Contender> contenders,
    List<String> notes) {}
