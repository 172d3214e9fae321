package dev.trimaran.cache.core.commands.script;

import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.store.rdb.BadPayloadException;
import dev.trimaran.cache.core.store.rdb.RdbInput;
import dev.trimaran.cache.core.store.rdb.RdbOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/** Decodes the payload that {@code FUNCTION DUMP} returns and {@code FUNCTION RESTORE} accepts. */
public final class LibraryPayload {

  private LibraryPayload() {}

  /**
   * Returns the source code of each library in the payload.
   *
   * @throws CommandException if the payload is corrupt or contains anything but libraries
   */
  public static List<byte[]> codes(byte[] payload) {
    return codes(payload, _ -> {});
  }

  static List<byte[]> codes(byte[] payload, LongConsumer beforeCode) {
    if (!RdbInput.hasValidFooter(payload, 0, payload.length)) {
      throw new CommandException("ERR DUMP payload version or checksum are wrong");
    }
    List<byte[]> codes = new ArrayList<>();
    try {
      for (RdbInput in = new RdbInput(payload, 0, payload.length).beforeString(beforeCode);
          !in.atEnd(); ) {
        if (in.type() != RdbOutput.LIBRARY) {
          throw new CommandException("ERR given type is not a function");
        }
        codes.add(in.string());
      }
    } catch (BadPayloadException e) {
      throw new CommandException("ERR Failed loading library payload");
    }
    return codes;
  }
}
