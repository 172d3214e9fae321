package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.ClientMemoryErrors;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Word;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the command of a request, and checks its number of arguments. */
final class Dispatcher {

  /**
   * The maximum number of bytes that an error message quotes from a request. The limit applies
   * separately to the command name and to the arguments.
   */
  private static final int MAX_QUOTED_BYTES = 128;

  /**
   * The error for an HTTP request. A malicious web page can make a browser send an HTTP request to
   * any TCP port, with Redis commands in the body. The engine closes the connection so that those
   * commands do not run.
   */
  static final CommandException HTTP_ERROR =
      new CommandException(
          "ERR this port uses the Redis protocol, not HTTP; closing the connection");

  private static final Word POST = Word.of("POST");
  private static final Word HOST = Word.of("HOST:");

  private final CommandTable table;

  Dispatcher(CommandTable table) {
    this.table = table;
  }

  /** Returns the command or subcommand of a request, or throws the error reply if it is unknown. */
  CommandSpec find(Arguments request) {
    CommandSpec spec = table.find(request.array(), request.offset(0), request.length(0));
    if (spec == null) {
      if (ClientMemoryErrors.isDiscarded(request)) {
        throw ClientMemoryErrors.REQUEST;
      }
      boolean http = request.is(0, POST) || request.is(0, HOST);
      throw http ? HTTP_ERROR : new CommandException(unknownCommandMessage(request));
    }
    if (!spec.subcommands().isEmpty() && request.count() > 1) {
      spec = subcommand(spec, request);
    }
    return spec;
  }

  /**
   * Returns the command of a request. Returns null if {@link #find} or {@link #check} would reject
   * the request.
   */
  @Nullable CommandSpec findValid(Arguments request) {
    try {
      CommandSpec spec = find(request);
      return spec.acceptsCount(request.count()) && spec.handler() != null ? spec : null;
    } catch (CommandException e) {
      return null;
    }
  }

  /** Rejects a request with too few or too many arguments. */
  static void check(CommandSpec spec, Arguments request) {
    if (!spec.acceptsCount(request.count()) || spec.handler() == null) {
      throw CommandErrors.wrongNumberOfArguments(spec.name());
    }
  }

  private static CommandSpec subcommand(CommandSpec container, Arguments request) {
    String name = container.name() + "|" + request.shortText(1);
    for (CommandSpec each : container.subcommands()) {
      if (each.name().equalsIgnoreCase(name)) {
        return each;
      }
    }
    throw new CommandException(
        "ERR unknown subcommand '%s'. Try %s HELP."
            .formatted(
                truncated(request, 1, MAX_QUOTED_BYTES),
                container.name().toUpperCase(Locale.ROOT)));
  }

  /** Runs a command that was found and {@link #check checked}. */
  static void run(CommandSpec spec, Call call) {
    Objects.requireNonNull(spec.handler(), "the command has no handler").run(call);
  }

  private static String unknownCommandMessage(Arguments request) {
    StringBuilder text = new StringBuilder("ERR unknown command '");
    text.append(truncated(request, 0, MAX_QUOTED_BYTES)).append("', with args beginning with: ");
    int remaining = MAX_QUOTED_BYTES;
    for (int i = 1; i < request.count() && remaining > 0; i++) {
      text.append('\'').append(truncated(request, i, remaining)).append("' ");
      remaining -= Math.min(remaining, request.length(i)) + 3;
    }
    return text.toString();
  }

  private static String truncated(Arguments request, int index, int maxBytes) {
    int length = Math.min(maxBytes, request.length(index));
    return new String(request.array(), request.offset(index), length, StandardCharsets.UTF_8);
  }
}
