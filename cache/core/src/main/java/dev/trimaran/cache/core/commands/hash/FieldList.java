package dev.trimaran.cache.core.commands.hash;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Word;

/** Parses the trailing {@code FIELDS numfields field ...} arguments of a command. */
final class FieldList {

  static final CommandException NOT_POSITIVE =
      new CommandException("ERR Number of fields must be a positive integer");
  private static final CommandException MISSING =
      new CommandException("ERR Mandatory argument FIELDS is missing or not at the right position");
  private static final CommandException MISMATCH =
      new CommandException("ERR The `numfields` parameter must match the number of arguments");
  private static final Word FIELDS = Word.of("FIELDS");
  private static final int NO_FIELD = -2;

  private FieldList() {}

  /**
   * Validates the field list whose {@code FIELDS} keyword is argument {@code at}. Returns the
   * argument index of the first field name.
   */
  static int first(Call call, int at, CommandException invalidCount) {
    if (at + 1 >= call.count() || !call.arguments().is(at, FIELDS)) {
      throw MISSING;
    }
    long fields = call.integer(at + 1, invalidCount);
    if (fields < 1) {
      throw invalidCount;
    }
    if (fields != call.count() - at - 2) {
      throw MISMATCH;
    }
    return at + 2;
  }

  /** Writes the reply for a hash that does not exist. */
  static void replyNoFields(Call call, int first) {
    call.reply().array(call.count() - first);
    for (int i = first; i < call.count(); i++) {
      call.reply().integer(NO_FIELD);
    }
  }
}
