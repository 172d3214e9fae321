package dev.trimaran.cache.core.commands.keys;

import static dev.trimaran.cache.core.commands.spec.Flag.READONLY;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.commands.spec.KeySpec;
import dev.trimaran.cache.core.commands.spec.KeyUse;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;

/** The {@code MEMORY} command and its subcommands. */
final class MemoryCommand {

  private static final Word SAMPLES = Word.of("SAMPLES");

  private MemoryCommand() {}

  static CommandSpec spec() {
    return CommandSpec.named("memory")
        .arity(-2)
        .group(Group.SERVER, "4.0.0")
        .docs("Reports memory usage.", "")
        .with(
            CommandSpec.named("memory|usage")
                .arity(-3)
                .flags(READONLY)
                .keys(KeySpec.at(2, KeyUse.METADATA))
                .group(Group.SERVER, "4.0.0")
                .docs(
                    "Returns the memory used by a key and its value, in bytes.",
                    "key [SAMPLES count]")
                .build(MemoryCommand::usage))
        .with(sub("stats", "Returns a breakdown of memory usage.").build(MemoryReport::stats))
        .with(sub("doctor", "Reports problems with memory.").build(MemoryReport::doctor))
        .with(
            sub("malloc-stats", "Describes the allocator.")
                .build(
                    call -> call.reply().verbatim("Stats not supported for the current allocator")))
        .with(
            sub("purge", "Has no effect. Unused memory is freed automatically.")
                .build(call -> call.reply().ok()))
        .container();
  }

  private static CommandSpec.Builder sub(String name, String summary) {
    return CommandSpec.named("memory|" + name)
        .arity(2)
        .group(Group.SERVER, "4.0.0")
        .docs(summary, "");
  }

  /**
   * Runs {@code MEMORY USAGE}. The {@code SAMPLES} option is accepted but ignored, because the
   * store tracks the size of each entry and does not need to sample.
   */
  private static void usage(Call call) {
    for (int i = 3; i < call.count(); i += 2) {
      if (i + 1 >= call.count() || !call.arguments().is(i, SAMPLES)) {
        throw CommandErrors.SYNTAX;
      }
      if (call.integer(i + 1) < 0) {
        throw CommandErrors.SYNTAX;
      }
    }
    long handle = call.find(2, Access.PEEK);
    if (handle == Keyspace.ABSENT) {
      call.reply().nil();
    } else {
      call.reply().integer(call.keys().bytes(handle));
    }
  }
}
