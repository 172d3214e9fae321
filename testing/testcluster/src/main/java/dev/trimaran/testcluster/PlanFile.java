package dev.trimaran.testcluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.testcluster.model.FailureMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Stores the latest plan of one test. An IDE or a build tool selects a run by its position and
 * omits the run that records the calls, so only this file says which call had that position.
 */
final class PlanFile {

  private final Path directory;
  private final Path file;

  PlanFile(String testId, EveryCallFails settings) {
    directory =
        Stream.of("target", "build")
            .map(Path::of)
            .filter(Files::isDirectory)
            .findFirst()
            .orElse(Path.of(System.getProperty("java.io.tmpdir")))
            .resolve("trimaran-calls");
    String identity = testId + List.of(settings.modes()) + List.of(settings.commands());
    file = directory.resolve(UUID.nameUUIDFromBytes(identity.getBytes(UTF_8)) + ".v1.properties");
  }

  void write(CallPlan plan) throws IOException {
    var fields = new Properties();
    fields.setProperty("calls", Integer.toString(plan.calls().size()));
    for (int i = 0; i < plan.calls().size(); i++) {
      Call call = plan.calls().get(i);
      fields.setProperty(i + ".command", call.command());
      fields.setProperty(i + ".keys", call.keys());
      fields.setProperty(i + ".text", call.text());
      fields.setProperty(i + ".line", Integer.toString(call.line()));
      fields.setProperty(i + ".modes", call.modes().stream().map(Enum::name).collect(joining(",")));
      fields.setProperty(i + ".poll", Boolean.toString(call.isPoll()));
    }
    Path temporary = Files.createTempFile(Files.createDirectories(directory), null, null);
    try (var out = Files.newOutputStream(temporary)) {
      fields.store(out, null);
    }
    DurableFiles.rename(temporary, file);
  }

  /** Returns an empty plan if the file is missing or damaged. */
  CallPlan read() {
    try (var in = Files.newInputStream(file)) {
      var fields = new Properties();
      fields.load(in);
      List<Call> calls = new ArrayList<>();
      for (int i = 0; i < Integer.parseInt(fields.getProperty("calls", "")); i++) {
        calls.add(
            new Call(
                fields.getProperty(i + ".command", ""),
                fields.getProperty(i + ".keys", ""),
                fields.getProperty(i + ".text", ""),
                Integer.parseInt(fields.getProperty(i + ".line", "")),
                Stream.of(fields.getProperty(i + ".modes", "").split(","))
                    .map(FailureMode::valueOf)
                    .toList(),
                Boolean.parseBoolean(fields.getProperty(i + ".poll"))));
      }
      return new CallPlan(calls);
    } catch (IOException | IllegalArgumentException e) {
      return CallPlan.EMPTY;
    }
  }

  @Override
  public String toString() {
    return file.toString();
  }
}
