package dev.trimaran.cache.core.commands.script;

import static dev.trimaran.cache.core.commands.spec.Flag.ALLOW_BUSY;
import static dev.trimaran.cache.core.commands.spec.Flag.DENYOOM;
import static dev.trimaran.cache.core.commands.spec.Flag.NOSCRIPT;
import static dev.trimaran.cache.core.commands.spec.Flag.WRITE;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.cache.core.commands.scan.Pattern;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.store.packed.Bytes;
import dev.trimaran.cache.core.store.packed.View;
import dev.trimaran.cache.core.store.rdb.RdbOutput;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Implements {@code FUNCTION} and its subcommands. */
final class FunctionCommands {

  private static final Word REPLACE = Word.of("REPLACE");
  private static final Word WITH_CODE = Word.of("WITHCODE");
  private static final Word LIBRARY_NAME = Word.of("LIBRARYNAME");
  private static final String ENGINE = "LUA";

  /** Restored code is decompressed, compiled, serialized again and journaled. */
  private static final int RESTORE_COPIES = 6;

  private final Libraries libraries;
  private final ScriptRunner runner;

  FunctionCommands(Libraries libraries, ScriptRunner runner) {
    this.libraries = libraries;
    this.runner = runner;
  }

  CommandSpec container() {
    return ScriptCommands.spec("function", -2, "7.0.0")
        .docs("Manages function libraries.", "")
        .with(
            spec("load", -3, WRITE, DENYOOM)
                .docs("Loads a library.", "[REPLACE] function-code")
                .build(this::load))
        .with(
            spec("delete", 3, WRITE).docs("Removes a library.", "library-name").build(this::delete))
        .with(
            spec("flush", -2, WRITE)
                .docs("Removes all libraries.", "[ASYNC|SYNC]")
                .build(this::flush))
        .with(
            spec("list", -2)
                .docs("Describes the libraries.", "[LIBRARYNAME library-name-pattern] [WITHCODE]")
                .build(this::list))
        .with(
            spec("dump", 2)
                .docs("Returns all libraries as a serialized payload.", "")
                .build(this::dump))
        .with(
            spec("restore", -3, WRITE, DENYOOM)
                .docs(
                    "Restores libraries from a FUNCTION DUMP payload.",
                    "serialized-value [FLUSH|APPEND|REPLACE]")
                .build(this::restore))
        .with(
            spec("stats", 2, ALLOW_BUSY)
                .docs("Describes the running function, and counts the libraries and functions.", "")
                .build(this::stats))
        .with(
            spec("kill", 2, ALLOW_BUSY)
                .docs("Stops the running function, unless it has already written.", "")
                .build(call -> {
                  runner.kill(true);
                  call.reply().ok();
                }))
        .container();
  }

  private static CommandSpec.Builder spec(String name, int arity, Flag... flags) {
    return ScriptCommands.spec("function|" + name, arity, "7.0.0", NOSCRIPT).flags(flags);
  }

  private void load(Call call) {
    int last = call.count() - 1;
    for (int i = 2; i < last; i++) {
      if (!call.arguments().is(i, REPLACE)) {
        throw new CommandException("ERR Unknown option given: " + call.arguments().shortText(i));
      }
    }
    byte[] code = call.arguments().copy(last);

    libraries.add(
        List.of(code),
        last > 2 || isRepeated(call, code) ? Libraries.Policy.REPLACE : Libraries.Policy.APPEND,
        runner::loadTimer);
    call.dirty(1);
    call.reply().bulk(Library.nameOf(code));
  }

  /**
   * Redis Cluster clients send each change of a library to every primary. The first of these
   * requests already changes all nodes of a Trimaran cluster, and the others must not fail.
   */
  private boolean isRepeated(Call call, byte[] code) {
    return call.session().port() == Session.Port.CLUSTER
        && libraries.all().stream().anyMatch(library -> Arrays.equals(library.code(), code));
  }

  private void delete(Call call) {
    String name = call.arguments().text(2);
    boolean isRepeated =
        call.session().port() == Session.Port.CLUSTER && libraries.confirmRemoval(name);
    if (!isRepeated) {
      libraries.remove(name);
      call.dirty(1);
    }
    call.reply().ok();
  }

  private void flush(Call call) {
    checkCount(call, 3);
    if (!ScriptCommands.isFlushModeValid(call)) {
      throw new CommandException("ERR FUNCTION FLUSH only supports SYNC|ASYNC option");
    }
    libraries.flush();
    call.dirty(1);
    call.reply().ok();
  }

  private static void checkCount(Call call, int max) {
    if (call.count() > max) {
      throw new CommandException(
          "ERR unknown subcommand or wrong number of arguments for '%s'. Try FUNCTION HELP."
              .formatted(call.arguments().text(1)));
    }
  }

  private void list(Call call) {
    Arguments args = call.arguments();
    boolean withCode = false;
    View pattern = null;
    for (int i = 2; i < args.count(); i++) {
      if (!withCode && args.is(i, WITH_CODE)) {
        withCode = true;
      } else if (pattern != null || !args.is(i, LIBRARY_NAME)) {
        throw new CommandException("ERR Unknown argument " + args.text(i));
      } else if (++i == args.count()) {
        throw new CommandException("ERR library name argument was not given");
      } else {
        pattern = lowerCase(args.text(i));
      }
    }
    List<Library> matches = new ArrayList<>();
    for (Library library : libraries.all()) {
      if (pattern == null || Pattern.matches(pattern, lowerCase(library.name()))) {
        matches.add(library);
      }
    }
    call.reply().array(matches.size());
    for (Library library : matches) {
      describe(library, withCode, call.reply());
    }
  }

  private static View lowerCase(String text) {
    return new View().of(text.toLowerCase(Locale.ROOT).getBytes(UTF_8));
  }

  private static void describe(Library library, boolean withCode, Reply reply) {
    reply.map(withCode ? 4 : 3);
    reply.bulk("library_name");
    reply.bulk(library.name());
    reply.bulk("engine");
    reply.bulk(ENGINE);
    reply.bulk("functions");
    reply.array(library.functions().size());
    for (Script function : library.functions()) {
      reply.map(3);
      reply.bulk("name");
      reply.bulk(function.name());
      reply.bulk("description");
      String description = function.description();
      if (description == null) {
        reply.nil();
      } else {
        reply.bulk(description);
      }
      reply.bulk("flags");
      reply.set(function.flags().size());
      function.flags().forEach(flag -> reply.simple(flag.text()));
    }
    if (withCode) {
      reply.bulk("library_code");
      reply.bulk(library.code());
    }
  }

  private void dump(Call call) {
    RdbOutput out = new RdbOutput(call.memory()::resizeResult);
    for (Library library : libraries.all()) {
      out.library(library.code());
    }
    call.reply().bulk(out.finish());
  }

  private void restore(Call call) {
    checkCount(call, 4);
    Libraries.Policy policy =
        switch (call.count() == 3
            ? "append"
            : call.arguments().shortText(3).toLowerCase(Locale.ROOT)) {
          case "append" -> Libraries.Policy.APPEND;
          case "replace" -> Libraries.Policy.REPLACE;
          case "flush" -> Libraries.Policy.FLUSH;
          default ->
              throw new CommandException(
                  "ERR Wrong restore policy given, value should be either FLUSH, APPEND or"
                      + " REPLACE.");
        };
    List<byte[]> codes =
        LibraryPayload.codes(
            call.arguments().copy(2),
            bytes -> call.memory().reserve(RESTORE_COPIES * (Bytes.ARRAY_HEADER + bytes)));
    if (policy == Libraries.Policy.APPEND
        && codes.stream().allMatch(code -> isRepeated(call, code))) {
      policy = Libraries.Policy.REPLACE;
    }
    libraries.add(codes, policy, runner::loadTimer);
    // The log gets the RDB version that the cache writes, whichever version the client has sent.
    RdbOutput payload = new RdbOutput();
    codes.forEach(payload::library);
    Arguments args = call.arguments();
    call.journal(
        Arguments.of(
            args.copy(0), args.copy(1), payload.finish(), policy.name().getBytes(US_ASCII)));
    call.dirty(1);
    call.reply().ok();
  }

  private void stats(Call call) {
    ScriptRunner.Running running = runner.running();
    if (running != null && running.script().kind() != Script.Kind.FUNCTION) {
      throw CommandErrors.SCRIPT_BUSY;
    }
    Reply reply = call.reply();
    reply.map(2);
    reply.bulk("running_script");
    if (running == null) {
      reply.nil();
    } else {
      reply.map(3);
      reply.bulk("name");
      reply.bulk(running.script().name());
      reply.bulk("command");
      reply.array(running.request().count());
      for (int i = 0; i < running.request().count(); i++) {
        Arguments request = running.request();
        reply.bulk(request.array(), request.offset(i), request.length(i));
      }
      reply.bulk("duration_ms");
      reply.integer(running.milliseconds());
    }
    reply.bulk("engines");
    reply.map(1);
    reply.bulk(ENGINE);
    reply.map(2);
    reply.bulk("libraries_count");
    reply.integer(libraries.all().size());
    reply.bulk("functions_count");
    reply.integer(libraries.functionCount());
  }
}
