package dev.trimaran.cache.core.commands.keys;

import static dev.trimaran.cache.core.commands.spec.Flag.DENYOOM;
import static dev.trimaran.cache.core.commands.spec.Flag.FAST;
import static dev.trimaran.cache.core.commands.spec.Flag.READONLY;
import static dev.trimaran.cache.core.commands.spec.Flag.WRITE;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.commands.spec.KeySpec;
import dev.trimaran.cache.core.commands.spec.KeyUse;

/** Registers the commands that apply to keys of any type. */
public final class KeysCommands {

  private static final String EXPIRY_OPTIONS = " [NX|XX|GT|LT]";

  private KeysCommands() {}

  public static void register(CommandTable table) {
    registerBasics(table);
    registerExpiry(table);
    iteration(table, new Iteration());
    registerRenames(table);
    table.add(ObjectCommand.spec());
    table.add(MemoryCommand.spec());
  }

  private static CommandSpec.Builder spec(String name, int arity, String since, Flag... flags) {
    return CommandSpec.named(name).arity(arity).flags(flags).key().group(Group.GENERIC, since);
  }

  private static void registerBasics(CommandTable table) {
    table.add(
        spec("del", -2, "1.0.0", WRITE)
            .keys(KeySpec.range(1, -1, 1, KeyUse.REMOVE))
            .docs("Removes keys.", "key [key ...]")
            .build(BasicKeyCommands::remove));
    table.add(
        spec("unlink", -2, "4.0.0", WRITE, FAST)
            .keys(KeySpec.range(1, -1, 1, KeyUse.REMOVE))
            .docs("Removes keys. Their memory is freed later.", "key [key ...]")
            .build(BasicKeyCommands::remove));
    table.add(
        spec("exists", -2, "1.0.0", READONLY, FAST)
            .keys(KeySpec.range(1, -1, 1, KeyUse.METADATA))
            .docs("Counts the keys that exist.", "key [key ...]")
            .build(BasicKeyCommands::exists));
    table.add(
        spec("touch", -2, "3.2.1", READONLY, FAST)
            .keys(KeySpec.range(1, -1, 1, KeyUse.METADATA))
            .docs(
                "Updates the last access time of keys and returns how many exist.", "key [key ...]")
            .build(BasicKeyCommands::touch));
    table.add(
        spec("type", 2, "1.0.0", READONLY, FAST)
            .key(KeyUse.METADATA)
            .docs("Returns the type of a key's value.", "key")
            .build(BasicKeyCommands::type));
  }

  private static void registerExpiry(CommandTable table) {
    table.add(
        spec("expire", -3, "1.0.0", WRITE, FAST)
            .key(KeyUse.UPDATE)
            .docs("Sets the TTL of a key in seconds.", "key seconds" + EXPIRY_OPTIONS)
            .build(new ExpireCommands("expire", 1000, true)));
    table.add(
        spec("pexpire", -3, "2.6.0", WRITE, FAST)
            .key(KeyUse.UPDATE)
            .docs("Sets the TTL of a key in milliseconds.", "key milliseconds" + EXPIRY_OPTIONS)
            .build(new ExpireCommands("pexpire", 1, true)));
    table.add(
        spec("expireat", -3, "1.2.0", WRITE, FAST)
            .key(KeyUse.UPDATE)
            .docs(
                "Sets the expiry time of a key as a Unix time in seconds.",
                "key unix-time-seconds" + EXPIRY_OPTIONS)
            .build(new ExpireCommands("expireat", 1000, false)));
    table.add(
        spec("pexpireat", -3, "2.6.0", WRITE, FAST)
            .key(KeyUse.UPDATE)
            .docs(
                "Sets the expiry time of a key as a Unix time in milliseconds.",
                "key unix-time-milliseconds" + EXPIRY_OPTIONS)
            .build(new ExpireCommands("pexpireat", 1, false)));
    table.add(
        spec("persist", 2, "2.2.0", WRITE, FAST)
            .key(KeyUse.UPDATE)
            .docs("Removes the TTL of a key.", "key")
            .build(ExpireCommands::persist));
    table.add(
        spec("ttl", 2, "1.0.0", READONLY, FAST)
            .docs("Returns the TTL of a key in seconds.", "key")
            .build(call -> ExpireCommands.reply(call, 1000, true)));
    table.add(
        spec("pttl", 2, "2.6.0", READONLY, FAST)
            .docs("Returns the TTL of a key in milliseconds.", "key")
            .build(call -> ExpireCommands.reply(call, 1, true)));
    table.add(
        spec("expiretime", 2, "7.0.0", READONLY, FAST)
            .docs("Returns the expiry time of a key as a Unix time in seconds.", "key")
            .build(call -> ExpireCommands.reply(call, 1000, false)));
    table.add(
        spec("pexpiretime", 2, "7.0.0", READONLY, FAST)
            .docs("Returns the expiry time of a key as a Unix time in milliseconds.", "key")
            .build(call -> ExpireCommands.reply(call, 1, false)));
  }

  private static void iteration(CommandTable table, Iteration iteration) {
    table.add(
        spec("keys", 2, "1.0.0", READONLY)
            .keys()
            .docs("Returns all keys that match a pattern.", "pattern")
            .build(iteration::keys));
    table.add(
        spec("scan", -2, "2.8.0", READONLY)
            .keys()
            .docs(
                "Iterates incrementally over the keys of the database.",
                "cursor [MATCH pattern] [COUNT count] [TYPE type]")
            .build(iteration::scan));
    table.add(
        spec("randomkey", 1, "1.0.0", READONLY)
            .keys()
            .docs("Returns a random key.", "")
            .build(iteration::random));
  }

  private static void registerRenames(CommandTable table) {
    table.add(
        spec("rename", 3, "1.0.0", WRITE)
            .keys(KeySpec.at(1, KeyUse.READ_AND_DELETE), KeySpec.at(2, KeyUse.OVERWRITE))
            .docs("Renames a key, overwriting the destination.", "key newkey")
            .build(call -> RenameCommands.rename(call, false)));
    table.add(
        spec("renamenx", 3, "1.0.0", WRITE, FAST)
            .keys(KeySpec.at(1, KeyUse.READ_AND_DELETE), KeySpec.at(2, KeyUse.CREATE))
            .docs("Renames a key only if the destination does not exist.", "key newkey")
            .build(call -> RenameCommands.rename(call, true)));
    table.add(
        spec("move", 3, "1.0.0", WRITE, FAST)
            .docs("Moves a key to another database.", "key db")
            .build(RenameCommands::move));
    table.add(
        spec("copy", -3, "6.2.0", WRITE, DENYOOM)
            .keys(KeySpec.at(1, KeyUse.READ), KeySpec.at(2, KeyUse.OVERWRITE))
            .docs(
                "Copies a key's value to another key.",
                "source destination [DB destination-db] [REPLACE]")
            .build(new CopyCommand()));
  }
}
