package dev.trimaran.events.toolkit.faults;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.base.Checks;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A file to which all instances append what they observe, which gives the entries one order. */
final class Journal implements AutoCloseable {

  /** Divides the page size, because SIGKILL can interrupt a write between two pages. */
  private static final int ENTRY_BYTES = 128;

  enum Kind {
    /** The append succeeded. The position is that of its last event. */
    ACKNOWLEDGED,
    /** The append was rejected, or failed with an error that says that nothing was written. */
    REJECTED,
    ROLLED_BACK,
    /** The instance's subscriber received an event. */
    RECEIVED,
    /** The handler processed an event. The detail is the idempotency key. */
    HANDLED,
    HANDLER_FAILED,
    /** The instance has executed the command in the detail. */
    DONE
  }

  /** The detail is the name of an append, unless the kind says otherwise. */
  record Entry(int instance, Kind kind, long position, String detail) {}

  private final FileOutputStream out;
  private final RandomAccessFile in;
  private final List<Entry> entries = new ArrayList<>();

  Journal(Path file) throws IOException {
    out = new FileOutputStream(file.toFile(), true);
    in = new RandomAccessFile(file.toFile(), "r");
  }

  void add(int instance, Kind kind, long position, String detail) {
    String line = instance + " " + kind + " " + position + " " + detail;
    Checks.argument(line.length() < ENTRY_BYTES, "the entry is too long: " + line);
    try {
      out.write((line + " ".repeat(ENTRY_BYTES - 1 - line.length()) + "\n").getBytes(US_ASCII));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the entries so far, starting at an index. */
  List<Entry> since(int index) throws IOException {
    var added = new byte[Math.toIntExact(in.length() - in.getFilePointer())];
    in.readFully(added);
    for (String line : new String(added, US_ASCII).lines().toList()) {
      String[] words = line.split(" ", 4);
      int instance = Integer.parseInt(words[0]);
      entries.add(
          new Entry(instance, Kind.valueOf(words[1]), Long.parseLong(words[2]), words[3].strip()));
    }
    return List.copyOf(entries.subList(index, entries.size()));
  }

  int size() throws IOException {
    return Math.toIntExact(in.length() / ENTRY_BYTES);
  }

  @Override
  public void close() throws IOException {
    out.close();
    in.close();
  }
}
