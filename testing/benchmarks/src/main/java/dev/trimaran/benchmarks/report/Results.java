package dev.trimaran.benchmarks.report;

import dev.trimaran.base.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The results of a run, as they are saved and printed as JSON.
 *
 * @param machine a description of the machine and the time of the run
 */
public record Results(String machine, List<SuiteResult> suites) {

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(EnumFeature.WRITE_ENUMS_USING_TO_STRING, EnumFeature.READ_ENUMS_USING_TO_STRING)
          .build();

  /** Reads saved results and joins their suites. */
  public static Results read(List<Path> files) throws IOException {
    Set<String> machines = new LinkedHashSet<>();
    List<SuiteResult> suites = new ArrayList<>();
    for (Path file : files) {
      String remedy = "; specify a file that was written by --save";
      if (!Files.isRegularFile(file)) {
        throw new IOException(file + " is not a file" + remedy);
      }
      try {
        Results saved = JSON.readValue(Files.readString(file), Results.class);
        machines.add(saved.machine());
        suites.addAll(saved.suites());
      } catch (JacksonException e) {
        throw new IOException(file + " does not contain benchmark results" + remedy, e);
      }
    }
    return new Results(String.join("; ", machines), suites);
  }

  public Results {
    Objects.requireNonNull(machine);
    Objects.requireNonNull(suites);
  }

  /** Replaces the file atomically, so that an interrupted run leaves a complete file. */
  public void save(Path file) throws IOException {
    try {
      DurableFiles.writePublic(file, json(document()));
    } catch (IOException e) {
      throw new IOException("cannot save the results in " + file + ": " + e, e);
    }
  }

  /** Returns the JSON document: the fields of this record, and the comparisons of each suite. */
  public Map<String, Object> document() {
    Map<String, Object> comparisons = new LinkedHashMap<>();
    suites.forEach(suite -> comparisons.put(suite.name(), suite.comparisons()));
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("machine", machine);
    document.put("suites", suites);
    document.put("comparisons", comparisons);
    return document;
  }

  public static String json(Object document) {
    return JSON.writerWithDefaultPrettyPrinter().writeValueAsString(document) + "\n";
  }

  public boolean hasFailures() {
    return suites.stream().anyMatch(suite -> !suite.failures().isEmpty());
  }
}
