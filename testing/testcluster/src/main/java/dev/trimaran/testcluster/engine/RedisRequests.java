package dev.trimaran.testcluster.engine;

import static java.util.stream.Collectors.joining;

import dev.trimaran.testcluster.model.FailureMode;
import dev.trimaran.testcluster.model.Request;
import dev.trimaran.testcluster.model.Service;
import dev.trimaran.testcluster.spi.Interceptor.Candidate;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Describes Redis commands as requests. The server supplies their keys and flags. */
final class RedisRequests {

  /** The replies to {@code COMMAND INFO}, which are the same for all servers. */
  private static final Map<String, List<String>> COMMAND_INFO = new ConcurrentHashMap<>();

  private final int port;

  RedisRequests(int port) {
    this.port = port;
  }

  /** Describes a command outside a transaction, or an {@code EXEC} with its queued commands. */
  Candidate describe(RedisCommand command, List<RedisCommand> queued) throws IOException {
    Set<FailureMode> modes = EnumSet.copyOf(Candidate.GENERAL_MODES);
    for (RedisCommand each : queued) {
      modes.addAll(errors(each));
    }
    modes.remove(FailureMode.NOSCRIPT); // A missing script does not abort its transaction.
    modes.addAll(errors(command));
    if (command.runsWritableScript()) {
      modes.addAll(scriptErrors(command));
    }
    return request(command, queued, modes);
  }

  /**
   * Describes {@code MULTI} or a command that is being queued, which have no effect before {@code
   * EXEC}.
   */
  Candidate describeStep(RedisCommand command) throws IOException {
    Set<FailureMode> modes = errors(command);
    modes.add(FailureMode.DISCONNECT);
    return request(command, List.of(), modes);
  }

  /** Returns false if the error applies to no request with this command, which is in uppercase. */
  boolean mayReturn(String command, FailureMode error) {
    if (error == FailureMode.NOSCRIPT) {
      return command.startsWith("EVALSHA");
    }
    try {
      List<String> info = info(command);
      boolean dependsOnArguments =
          command.matches("EXEC|EVAL|EVALSHA|FCALL")
              || info.stream().anyMatch(word -> word.contains("|"));
      return dependsOnArguments || flaggedErrors(info).contains(error);
    } catch (IOException e) {
      return true; // The server is down. If the fault never fires, the test fails at its end.
    }
  }

  private Candidate request(RedisCommand command, List<RedisCommand> queued, Set<FailureMode> modes)
      throws IOException {
    List<RedisCommand> commands = Stream.concat(Stream.of(command), queued.stream()).toList();
    List<String> keys = new ArrayList<>();
    for (RedisCommand each : commands) {
      keys.addAll(keys(each));
    }
    List<String> names = commands.stream().map(RedisCommand::name).toList();
    Supplier<Request> request =
        () -> new Request(Service.CACHE, names, keys, text(commands), command.isRoutine());
    return new Candidate(
        request.get(),
        modes,
        modes.contains(FailureMode.READONLY),
        () -> request.get().text(),
        OptionalLong.empty());
  }

  private static String text(List<RedisCommand> commands) {
    String first = commands.getFirst().text();
    return commands.size() == 1
        ? first
        : commands.stream()
            .skip(1)
            .map(RedisCommand::text)
            .collect(joining("; ", first + " (", ")"));
  }

  private List<String> keys(RedisCommand command) throws IOException {
    if (command.message().words().size() == 1 || command.isRoutine()) {
      return List.of();
    }
    List<String> question = new ArrayList<>(List.of("COMMAND", "GETKEYS", command.name()));
    question.addAll(command.arguments());
    Resp reply = Resp.call(port, question);
    return reply.isError() ? List.of() : reply.words();
  }

  private Set<FailureMode> errors(RedisCommand command) throws IOException {
    List<String> words = command.message().words();
    List<String> info = info(command.name());
    if (words.size() > 1) {
      String subcommand = (command.name() + "|" + words.get(1)).toLowerCase(Locale.ROOT);
      info = info.contains(subcommand) ? info(subcommand) : info;
    }
    Set<FailureMode> errors = flaggedErrors(info);
    if (command.name().startsWith("EVALSHA")) {
      errors.add(FailureMode.NOSCRIPT);
    }
    return errors;
  }

  /** Redis checks only a script's first write against the memory limit. */
  private Set<FailureMode> scriptErrors(RedisCommand command) throws IOException {
    if (command.name().equals("FCALL")) {
      return Set.of(FailureMode.READONLY, FailureMode.OOM);
    }
    for (String called : command.script().map(LuaScript::commands).orElse(List.of())) {
      Set<FailureMode> errors = flaggedErrors(info(called));
      if (errors.contains(FailureMode.READONLY)) {
        return errors;
      }
    }
    return Set.of();
  }

  private static Set<FailureMode> flaggedErrors(List<String> info) {
    Set<FailureMode> errors = EnumSet.noneOf(FailureMode.class);
    if (!info.isEmpty() && !hasFlag(info, "loading")) {
      errors.add(FailureMode.LOADING);
    }
    if (hasFlag(info, "write")) {
      errors.add(FailureMode.READONLY);
    }
    if (hasFlag(info, "denyoom")) {
      errors.add(FailureMode.OOM);
    }
    return errors;
  }

  /** The flags follow the name and the arity, and end at the position of the first key. */
  private static boolean hasFlag(List<String> info, String flag) {
    return info.stream()
        .skip(2)
        .takeWhile(word -> !Character.isDigit(word.charAt(0)))
        .anyMatch(flag::equals);
  }

  /** Returns an empty list for an unknown command. */
  private List<String> info(String command) throws IOException {
    List<String> info = COMMAND_INFO.get(command);
    if (info == null) {
      info = Resp.call(port, List.of("COMMAND", "INFO", command)).words();
      if (info.size() <= 1) {
        return List.of();
      }
      COMMAND_INFO.put(command, info);
    }
    return info;
  }
}
