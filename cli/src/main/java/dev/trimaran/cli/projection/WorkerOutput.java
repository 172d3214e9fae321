package dev.trimaran.cli.projection;

import dev.trimaran.cli.output.Output;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.toolkit.process.Stuck;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.process.WorkerStatus;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The results and errors that the subcommands of all three kinds of worker share. */
final class WorkerOutput {

  private WorkerOutput() {}

  /** Converts the exceptions of a {@link WorkerAdmin}. */
  static <T> T found(Supplier<T> call, String hint) {
    try {
      return call.get();
    } catch (IllegalArgumentException e) {
      throw TrimaranException.wrongState("NOT_FOUND", String.valueOf(e.getMessage()), hint);
    } catch (IllegalStateException e) {
      throw TrimaranException.wrongState("WRONG_STATE", String.valueOf(e.getMessage()), hint);
    }
  }

  static Stuck request(WorkerAdmin admin, String name, String key, boolean skip, String command) {
    return found(
        () -> skip ? admin.skip(name, key) : admin.retry(name, key),
        "trimaran " + command + " explain " + name);
  }

  static void printRequest(Output output, String name, String field, Stuck stuck, boolean skip) {
    String action = skip ? "skip" : "retry";
    Map<String, Object> data = data(field, stuck);
    data.put("requested", action);
    output.result(
        data,
        "Requested that %s %s the input at position %s.".formatted(name, action, stuck.position()));
  }

  static void checkKeyOrAll(String subcommand, boolean hasKey, boolean all) {
    if (hasKey == all) {
      throw TrimaranException.usage(
          "pass either one stuck stream or process, or --all",
          "trimaran " + subcommand + " --help");
    }
  }

  static void checkRetry(String command, boolean hasKey, boolean all, boolean skip) {
    checkKeyOrAll(command + " retry", hasKey, all);
    if (all && skip) {
      throw TrimaranException.usage(
          "--skip cannot be combined with --all, because it discards inputs",
          "to discard them, run: trimaran " + command + " skip NAME --all");
    }
  }

  /** Describes what {@code skip --all} discards, for its confirmation. */
  static String skipLoss(WorkerStatus worker) {
    return "%s will discard the failed input of each stuck stream or process (%s)."
        .formatted(worker.name(), worker.stuck().size());
  }

  static void printRequests(
      Output output, String name, String field, List<Stuck> stuck, boolean skip) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("requested", skip ? "skip" : "retry");
    data.put("stuck", stuck.stream().map(each -> data(field, each)).toList());
    String action = skip ? "skip the failed input of" : "retry";
    String nothing = skip ? "Nothing can be skipped in " : "Nothing is stuck in ";
    output.result(
        data,
        stuck.isEmpty()
            ? nothing + name + "."
            : "Requested that %s %s every stuck %s (%s)."
                .formatted(name, action, field, stuck.size()));
  }

  static Map<String, Object> data(String field, Stuck stuck) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put(field, stuck.key());
    data.put("position", stuck.position());
    data.put("error", stuck.reason());
    return data;
  }

  static void addProblems(Map<String, Object> data, String field, WorkerStatus worker) {
    data.put(
        "hung",
        worker.hung().stream()
            .map(call ->
                new TreeMap<>(
                    Map.of(
                        field,
                        call.key(),
                        "position",
                        call.position(),
                        "since",
                        call.since().toString())))
            .toList());
    data.put("missed", worker.missedTypes());
  }

  static void printProblems(PrintStream out, WorkerStatus worker) {
    worker.hung().forEach(call -> out.println("  " + oneLine(call.toString())));
    if (!worker.missedTypes().isEmpty()) {
      out.println(
          "  events of "
              + oneLine(worker.missedTypes().toString())
              + " wait for an instance that follows them");
    }
  }

  /** Stream names and errors may contain text from the application's users. */
  static String oneLine(String text) {
    return text.replaceAll("\\p{Cc}+", " ");
  }
}
