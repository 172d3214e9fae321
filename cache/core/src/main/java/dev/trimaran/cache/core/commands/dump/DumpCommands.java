package dev.trimaran.cache.core.commands.dump;

import static dev.trimaran.cache.core.commands.spec.Flag.DENYOOM;
import static dev.trimaran.cache.core.commands.spec.Flag.READONLY;
import static dev.trimaran.cache.core.commands.spec.Flag.WRITE;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.commands.spec.KeyUse;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.ValueLimits;

/** Implements {@code DUMP} and {@code RESTORE}. */
public final class DumpCommands {

  private DumpCommands() {}

  public static void register(CommandTable table, ValueLimits limits) {
    table.add(
        CommandSpec.named("dump")
            .arity(2)
            .flags(READONLY)
            .key()
            .group(Group.GENERIC, "2.6.0")
            .docs("Returns a value in its serialized form.", "key")
            .build(DumpCommands::dump));
    table.add(
        CommandSpec.named("restore")
            .arity(-4)
            .flags(WRITE, DENYOOM)
            .key(KeyUse.OVERWRITE)
            .group(Group.GENERIC, "2.6.0")
            .docs(
                "Stores a value from its serialized form.",
                "key ttl serialized-value [REPLACE] [ABSTTL] [IDLETIME seconds] [FREQ frequency]")
            .build(new Restore(limits)));
  }

  private static void dump(Call call) {
    long handle = call.find(1, Access.READ);
    if (handle == Keyspace.ABSENT) {
      call.reply().nil();
    } else {
      byte[] payload = new Serializer(call.memory()).serialize(call.keys(), handle);
      call.memory().resizeResult(payload.length);
      call.reply().bulk(payload);
    }
  }
}
