package dev.trimaran.cache.core.commands.list;

import static dev.trimaran.cache.core.commands.spec.Flag.BLOCKING;
import static dev.trimaran.cache.core.commands.spec.Flag.DENYOOM;
import static dev.trimaran.cache.core.commands.spec.Flag.FAST;
import static dev.trimaran.cache.core.commands.spec.Flag.MOVABLEKEYS;
import static dev.trimaran.cache.core.commands.spec.Flag.NOSCRIPT;
import static dev.trimaran.cache.core.commands.spec.Flag.READONLY;
import static dev.trimaran.cache.core.commands.spec.Flag.WRITE;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.commands.spec.KeySpec;
import dev.trimaran.cache.core.commands.spec.KeyUse;

/** Registers the list commands. */
public final class ListCommands {

  private ListCommands() {}

  public static void register(CommandTable table) {
    ListEnds ends = new ListEnds();
    ends(table, ends);
    elements(table, new ListElements());
    moves(table, ends, new BlockingListCommands(ends));
    blocking(table, new BlockingListCommands(ends));
  }

  private static CommandSpec.Builder spec(String name, int arity, String since, Flag... flags) {
    return CommandSpec.named(name).arity(arity).flags(flags).key().group(Group.LIST, since);
  }

  private static void ends(CommandTable table, ListEnds ends) {
    for (boolean left : new boolean[] {true, false}) {
      String side = left ? "l" : "r";
      String direction = left ? "left" : "right";
      table.add(
          spec(side + "push", -3, "1.0.0", WRITE, DENYOOM, FAST)
              .key(KeyUse.INSERT)
              .docs("Adds elements on the " + direction + ".", "key element [element ...]")
              .build(call -> ends.push(call, left)));
      table.add(
          spec(side + "pushx", -3, "2.2.0", WRITE, DENYOOM, FAST)
              .key(KeyUse.INSERT)
              .docs(
                  "Adds elements on the " + direction + " of a list that exists.",
                  "key element [element ...]")
              .build(call -> ends.pushIfExists(call, left)));
      table.add(
          spec(side + "pop", -2, "1.0.0", WRITE, FAST)
              .key(KeyUse.READ_AND_DELETE)
              .docs("Removes and returns elements from the " + direction + ".", "key [count]")
              .build(call -> ends.pop(call, left)));
    }
  }

  private static void elements(CommandTable table, ListElements elements) {
    table.add(
        spec("llen", 2, "1.0.0", READONLY, FAST)
            .key(KeyUse.METADATA)
            .docs("Returns the length of a list.", "key")
            .build(elements::length));
    table.add(
        spec("lrange", 4, "1.0.0", READONLY)
            .docs("Returns the elements in a range of indexes.", "key start stop")
            .build(elements::range));
    table.add(
        spec("lindex", 3, "1.0.0", READONLY)
            .docs("Returns the element at an index.", "key index")
            .build(elements::index));
    table.add(
        spec("lset", 4, "1.0.0", WRITE, DENYOOM)
            .key(KeyUse.UPDATE)
            .docs("Sets the element at an index.", "key index element")
            .build(elements::set));
    table.add(
        spec("lrem", 4, "1.0.0", WRITE)
            .key(KeyUse.DELETE)
            .docs("Removes elements that equal a value.", "key count element")
            .build(elements::remove));
    table.add(
        spec("ltrim", 4, "1.0.0", WRITE)
            .key(KeyUse.DELETE)
            .docs("Trims a list to a range of indexes.", "key start stop")
            .build(elements::trim));
    table.add(
        spec("linsert", 5, "2.2.0", WRITE, DENYOOM)
            .key(KeyUse.INSERT)
            .docs(
                "Inserts an element before or after another element.",
                "key BEFORE|AFTER pivot element")
            .build(elements::insert));
    table.add(
        spec("lpos", -3, "6.0.6", READONLY)
            .docs(
                "Returns the indexes of matching elements.",
                "key element [RANK rank] [COUNT num-matches] [MAXLEN len]")
            .build(elements::positions));
  }

  private static void moves(CommandTable table, ListEnds ends, BlockingListCommands blocking) {
    table.add(
        spec("lmove", 5, "6.2.0", WRITE, DENYOOM)
            .keys(KeySpec.at(1, KeyUse.READ_AND_DELETE), KeySpec.at(2, KeyUse.INSERT))
            .docs(
                "Pops an element from one list and pushes it onto another.",
                "source destination LEFT|RIGHT LEFT|RIGHT")
            .build(call -> ends.move(call, Lists.left(call, 3), Lists.left(call, 4))));
    table.add(
        spec("rpoplpush", 3, "1.2.0", WRITE, DENYOOM)
            .keys(KeySpec.at(1, KeyUse.READ_AND_DELETE), KeySpec.at(2, KeyUse.INSERT))
            .docs(
                "Pops the last element of one list and prepends it to another.",
                "source destination")
            .build(call -> ends.move(call, false, true)));
    table.add(
        spec("blmove", 6, "6.2.0", WRITE, DENYOOM, NOSCRIPT, BLOCKING)
            .keys(KeySpec.at(1, KeyUse.READ_AND_DELETE), KeySpec.at(2, KeyUse.INSERT))
            .docs(
                "Like LMOVE, but blocks until an element is available.",
                "source destination LEFT|RIGHT LEFT|RIGHT timeout")
            .build(call -> blocking.move(call, Lists.left(call, 3), Lists.left(call, 4))));
    table.add(
        spec("brpoplpush", 4, "2.2.0", WRITE, DENYOOM, NOSCRIPT, BLOCKING)
            .keys(KeySpec.at(1, KeyUse.READ_AND_DELETE), KeySpec.at(2, KeyUse.INSERT))
            .docs(
                "Like RPOPLPUSH, but blocks until an element is available.",
                "source destination timeout")
            .build(call -> blocking.move(call, false, true)));
  }

  private static void blocking(CommandTable table, BlockingListCommands blocking) {
    table.add(
        spec("blpop", -3, "2.0.0", WRITE, NOSCRIPT, BLOCKING)
            .keys(KeySpec.range(1, -2, 1, KeyUse.READ_AND_DELETE))
            .docs(
                "Pops from the left of the first non-empty list, blocking if all are empty.",
                "key [key ...] timeout")
            .build(call -> blocking.pop(call, true)));
    table.add(
        spec("brpop", -3, "2.0.0", WRITE, NOSCRIPT, BLOCKING)
            .keys(KeySpec.range(1, -2, 1, KeyUse.READ_AND_DELETE))
            .docs(
                "Pops from the right of the first non-empty list, blocking if all are empty.",
                "key [key ...] timeout")
            .build(call -> blocking.pop(call, false)));
    table.add(
        spec("lmpop", -4, "7.0.0", WRITE, MOVABLEKEYS)
            .keys(KeySpec.counted(1, KeyUse.READ_AND_DELETE))
            .docs(
                "Pops elements from the first non-empty list.",
                "numkeys key [key ...] LEFT|RIGHT [COUNT count]")
            .build(call -> blocking.popMany(call, 1, false)));
    table.add(
        spec("blmpop", -5, "7.0.0", WRITE, BLOCKING, MOVABLEKEYS)
            .keys(KeySpec.counted(2, KeyUse.READ_AND_DELETE))
            .docs(
                "Like LMPOP, but blocks until an element is available.",
                "timeout numkeys key [key ...] LEFT|RIGHT [COUNT count]")
            .build(call -> blocking.popMany(call, 2, true)));
  }
}
