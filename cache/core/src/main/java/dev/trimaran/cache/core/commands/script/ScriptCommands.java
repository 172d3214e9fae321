package dev.trimaran.cache.core.commands.script;

import static dev.trimaran.cache.core.commands.spec.Flag.ALLOW_BUSY;
import static dev.trimaran.cache.core.commands.spec.Flag.MOVABLEKEYS;
import static dev.trimaran.cache.core.commands.spec.Flag.NOSCRIPT;
import static dev.trimaran.cache.core.commands.spec.Flag.NO_MANDATORY_KEYS;
import static dev.trimaran.cache.core.commands.spec.Flag.READONLY;
import static dev.trimaran.cache.core.commands.spec.Flag.SKIP_MONITOR;
import static dev.trimaran.cache.core.commands.spec.Flag.STALE;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.commands.spec.KeySpec;
import dev.trimaran.cache.core.commands.spec.KeyUse;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.packed.View;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** {@code EVAL}, {@code EVALSHA}, {@code FCALL}, their {@code _RO} forms, and {@code SCRIPT}. */
public final class ScriptCommands {

  private static final Word SYNC = Word.of("SYNC");
  private static final Word ASYNC = Word.of("ASYNC");
  private static final CommandException NO_SCRIPT =
      new CommandException("NOSCRIPT No matching script. Please use EVAL.");
  private static final CommandException NO_FUNCTION =
      new CommandException("ERR Function not found");
  private static final CommandException BAD_KEYS =
      new CommandException("ERR Bad number of keys provided");

  private final ScriptCache cache;
  private final Libraries libraries;
  private final ScriptRunner runner;

  private ScriptCommands(ScriptCache cache, Libraries libraries, ScriptRunner runner) {
    this.cache = cache;
    this.libraries = libraries;
    this.runner = runner;
  }

  /** Registers these commands and {@code FUNCTION}. */
  public static void register(
      CommandTable table, ScriptCache cache, Libraries libraries, ScriptRunner runner) {
    ScriptCommands commands = new ScriptCommands(cache, libraries, runner);
    for (boolean readOnly : new boolean[] {false, true}) {
      String suffix = readOnly ? " in read-only mode." : ".";
      String rest = " numkeys [key [key ...]] [arg [arg ...]]";
      table.add(
          runSpec("eval", "2.6.0", readOnly)
              .docs("Runs a script" + suffix, "script" + rest)
              .build(call -> commands.eval(call, readOnly)));
      table.add(
          runSpec("evalsha", "2.6.0", readOnly)
              .docs("Runs a cached script" + suffix, "sha1" + rest)
              .build(call -> commands.evalSha(call, readOnly)));
      table.add(
          runSpec("fcall", "7.0.0", readOnly)
              .docs("Runs a function" + suffix, "function" + rest)
              .build(call -> commands.callFunction(call, readOnly)));
    }
    table.add(commands.script());
    table.add(new FunctionCommands(libraries, runner).container());
  }

  /**
   * Returns whether a request runs a script or function that declares the {@code no-writes} flag.
   */
  public static boolean declaresNoWrites(
      CommandSpec spec, Arguments request, ScriptCache cache, Libraries libraries) {
    Script script;
    if (spec.name().startsWith("fcall")) {
      script = libraries.function(request.shortText(1));
    } else if (spec.name().startsWith("evalsha")) {
      script = cache.find(request.shortText(1).toLowerCase(Locale.ROOT));
    } else {
      int length = Math.min(request.length(1), Shebang.MAX_LINE_BYTES + 1);
      byte[] start = new View().of(request.array(), request.offset(1), length).copy();
      return ScriptCache.declares(start, ScriptFlag.NO_WRITES);
    }
    return script != null && script.is(ScriptFlag.NO_WRITES);
  }

  private static CommandSpec.Builder runSpec(String name, String since, boolean readOnly) {
    CommandSpec.Builder builder =
        spec(readOnly ? name + "_ro" : name, -3, readOnly ? "7.0.0" : since)
            .flags(NOSCRIPT, STALE, SKIP_MONITOR, NO_MANDATORY_KEYS, MOVABLEKEYS)
            .keys(KeySpec.counted(2, readOnly ? KeyUse.READ : KeyUse.READ_AND_UPDATE));
    return readOnly ? builder.flags(READONLY) : builder;
  }

  static CommandSpec.Builder spec(String name, int arity, String since, Flag... flags) {
    return CommandSpec.named(name).arity(arity).flags(flags).group(Group.SCRIPTING, since);
  }

  private CommandSpec script() {
    return spec("script", -2, "2.6.0")
        .docs("Manages cached and running scripts.", "")
        .with(
            spec("script|load", 3, "2.6.0", NOSCRIPT, STALE)
                .docs("Adds a script to the script cache and returns its SHA-1 digest.", "script")
                .build(call -> call.reply().bulk(cache.load(call.arguments(), 2).name())))
        .with(
            spec("script|exists", -3, "2.6.0", NOSCRIPT)
                .docs("Returns whether each script is in the script cache.", "sha1 [sha1 ...]")
                .build(this::exists))
        .with(
            spec("script|flush", -2, "2.6.0", NOSCRIPT)
                .docs("Removes all scripts from the script cache.", "[ASYNC|SYNC]")
                .build(this::flush))
        .with(
            spec("script|kill", 2, "2.6.0", NOSCRIPT, ALLOW_BUSY)
                .docs("Stops the running script, unless it has already written.", "")
                .build(call -> {
                  runner.kill(false);
                  call.reply().ok();
                }))
        .with(
            spec("script|debug", 3, "3.2.0", NOSCRIPT)
                .docs(
                    "Script debugging is not supported, so the only accepted argument is NO.",
                    "YES|SYNC|NO")
                .build(ScriptCommands::debug))
        .container();
  }

  private void eval(Call call, boolean readOnly) {
    int keys = keys(call, CommandErrors.NOT_AN_INTEGER);
    runner.run(call, cache.getOrCompile(call.arguments(), 1), keys, readOnly);
  }

  private void evalSha(Call call, boolean readOnly) {
    if (call.arguments().length(1) != ScriptCache.DIGEST_LENGTH) {
      throw NO_SCRIPT;
    }
    int keys = keys(call, CommandErrors.NOT_AN_INTEGER);
    Script script = find(call, 1);
    if (script == null) {
      throw NO_SCRIPT;
    }
    runner.run(call, script, keys, readOnly);
  }

  private @Nullable Script find(Call call, int index) {
    return cache.find(call.arguments().shortText(index).toLowerCase(Locale.ROOT));
  }

  private void callFunction(Call call, boolean readOnly) {
    Script function = libraries.function(call.arguments().shortText(1));
    if (function == null) {
      throw NO_FUNCTION;
    }
    runner.run(call, function, keys(call, BAD_KEYS), readOnly);
  }

  private static int keys(Call call, CommandException error) {
    long keys = call.integer(2, error);
    if (keys > call.count() - 3) {
      throw new CommandException("ERR Number of keys can't be greater than number of args");
    }
    if (keys < 0) {
      throw new CommandException("ERR Number of keys can't be negative");
    }
    return (int) keys;
  }

  private void exists(Call call) {
    call.reply().array(call.count() - 2);
    for (int i = 2; i < call.count(); i++) {
      call.reply().integer(find(call, i) == null ? 0 : 1);
    }
  }

  private void flush(Call call) {
    if (call.count() > 3 || !isFlushModeValid(call)) {
      throw new CommandException("ERR SCRIPT FLUSH only support SYNC|ASYNC option");
    }
    cache.flush();
    call.reply().ok();
  }

  /**
   * Returns whether the optional {@code SYNC} or {@code ASYNC} argument of {@code SCRIPT FLUSH} or
   * {@code FUNCTION FLUSH} is absent or valid.
   */
  static boolean isFlushModeValid(Call call) {
    return call.count() == 2 || call.arguments().is(2, SYNC) || call.arguments().is(2, ASYNC);
  }

  private static void debug(Call call) {
    switch (call.arguments().shortText(2).toLowerCase(Locale.ROOT)) {
      case "no" -> call.reply().ok();
      case "yes", "sync" ->
          throw new CommandException(
              "ERR script debugging is not supported; use redis.log instead");
      default -> throw new CommandException("ERR Use SCRIPT DEBUG YES/SYNC/NO");
    }
  }
}
