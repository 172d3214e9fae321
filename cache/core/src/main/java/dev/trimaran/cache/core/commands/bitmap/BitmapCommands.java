package dev.trimaran.cache.core.commands.bitmap;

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
import dev.trimaran.cache.core.store.packed.ValueLimits;

/** Registers the bitmap commands. */
public final class BitmapCommands {

  private static final String FIELD_SYNTAX =
      "key GET encoding offset|[OVERFLOW WRAP|SAT|FAIL] SET encoding offset value|"
          + "INCRBY encoding offset increment [...]";

  private BitmapCommands() {}

  private static CommandSpec.Builder spec(String name, int arity, String since, Flag... flags) {
    return CommandSpec.named(name).arity(arity).flags(flags).key().group(Group.BITMAP, since);
  }

  public static void register(CommandTable table, ValueLimits limits) {
    SingleBits single = new SingleBits(limits);
    BitSearch search = new BitSearch();
    BitFields fields = new BitFields(limits);
    table.add(
        spec("getbit", 3, "2.2.0", READONLY, FAST)
            .docs("Returns a bit of a value.", "key offset")
            .build(single::get));
    table.add(
        spec("setbit", 4, "2.2.0", WRITE, DENYOOM)
            .docs(
                "Sets or clears a bit of a value and returns the previous bit.", "key offset value")
            .build(single::set));
    table.add(
        spec("bitcount", -2, "2.6.0", READONLY)
            .docs("Counts the bits that are set.", "key [start end [BYTE|BIT]]")
            .build(search::count));
    table.add(
        spec("bitpos", -3, "2.8.7", READONLY)
            .docs("Finds the first set or clear bit.", "key bit [start [end [BYTE|BIT]]]")
            .build(search::find));
    table.add(
        spec("bitop", -4, "2.6.0", WRITE, DENYOOM)
            .keys(KeySpec.at(2, KeyUse.OVERWRITE), KeySpec.range(3, -1, 1, KeyUse.READ))
            .docs("Combines values bit by bit.", "AND|OR|XOR|NOT destkey key [key ...]")
            .build(new BitOperation()::run));
    table.add(
        spec("bitfield", -2, "3.2.0", WRITE, DENYOOM)
            .key(KeyUse.BY_OPTIONS)
            .docs("Reads and writes integers of any width within a value.", FIELD_SYNTAX)
            .build(fields::run));
    table.add(
        spec("bitfield_ro", -2, "6.0.0", READONLY, FAST)
            .docs(
                "Reads integers of any width within a value.",
                "key [GET encoding offset [GET encoding offset ...]]")
            .build(fields::runReadOnly));
  }
}
