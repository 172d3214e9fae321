package dev.trimaran.cache.core.commands.spec;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The table of all commands. Lookup by name is case-insensitive and does not allocate a string. */
public final class CommandTable {

  private final List<CommandSpec> all = new ArrayList<>();
  private final List<PeriodicTask> periodicTasks = new ArrayList<>();
  private @Nullable CommandSpec[] slots = new CommandSpec[1024];
  private byte[][] names = new byte[1024][];

  public void add(CommandSpec spec) {
    byte[] name = spec.name().toUpperCase(Locale.ROOT).getBytes(StandardCharsets.US_ASCII);
    Checks.that(find(name, 0, name.length) == null, "duplicate command name " + spec.name());
    Checks.that(all.size() < slots.length / 2, "the command table is full");
    all.add(spec);
    int slot = hash(name, 0, name.length) & (slots.length - 1);
    while (slots[slot] != null) {
      slot = (slot + 1) & (slots.length - 1);
    }
    slots[slot] = spec;
    names[slot] = name;
  }

  /** Adds a background task, which the cache engine runs on each timer tick. */
  public void add(PeriodicTask task) {
    periodicTasks.add(task);
  }

  /** Returns all periodic tasks. */
  public List<PeriodicTask> periodicTasks() {
    return periodicTasks;
  }

  /** Passes a keyspace event to all periodic tasks. */
  public void onEvent(Keyspace keys, KeyEvent kind, String event, View key) {
    for (int i = 0; i < periodicTasks.size(); i++) {
      periodicTasks.get(i).onEvent(keys, kind, event, key);
    }
  }

  /** Notifies all periodic tasks that a database is about to be flushed or swapped. */
  public void beforeFlush(Keyspace keys, Keyspace replacement) {
    for (PeriodicTask task : periodicTasks) {
      task.beforeFlush(keys, replacement);
    }
  }

  /** Returns the command with the given name, or null. */
  public @Nullable CommandSpec find(byte[] array, int offset, int length) {
    int slot = hash(array, offset, length) & (slots.length - 1);
    while (slots[slot] != null) {
      if (nameEquals(names[slot], array, offset, length)) {
        return slots[slot];
      }
      slot = (slot + 1) & (slots.length - 1);
    }
    return null;
  }

  /** Returns whether a command with the given name exists. */
  public boolean has(String name) {
    byte[] bytes = name.getBytes(StandardCharsets.US_ASCII);
    return find(bytes, 0, bytes.length) != null;
  }

  /** Returns all commands in registration order. */
  public List<CommandSpec> all() {
    return List.copyOf(all);
  }

  private static boolean nameEquals(byte[] name, byte[] array, int offset, int length) {
    if (name.length != length) {
      return false;
    }
    for (int i = 0; i < length; i++) {
      byte letter = array[offset + i];
      if (letter != name[i] && Word.upper(letter) != name[i]) {
        return false;
      }
    }
    return true;
  }

  /** Hashes a name case-insensitively, by clearing the ASCII bit that distinguishes the cases. */
  private static int hash(byte[] array, int offset, int length) {
    int hash = length;
    for (int i = 0; i < length; i++) {
      hash = hash * 31 + (array[offset + i] & ~0x20);
    }
    return hash ^ (hash >>> 15);
  }
}
