package dev.trimaran.base.file;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Reads user-written text line by line. The text must be UTF-8, or UTF-16 with a byte order mark.
 * Lines may end with LF, CRLF or CR. A byte order mark is removed from the start of any line,
 * because concatenated files can contain several.
 *
 * <p>The message of every {@link IOException} is suitable for showing to the user.
 */
public final class TextInput implements Closeable {

  /**
   * The maximum input size, which is far larger than any handwritten file. The limit makes reading
   * fail quickly if the user passes the path of a disk device or a log file by mistake.
   */
  static final int MAX_BYTES = 64 << 20;

  private static final String BYTE_ORDER_MARK = "\uFEFF";

  private final InputStream in;
  private final String name;
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private boolean started;
  private boolean isUtf16;
  private boolean isLittleEndian;
  private int line;
  private int totalBytes;
  private boolean afterCarriageReturn;

  /**
   * Creates a reader for a stream.
   *
   * @param name the name of the input in error messages
   */
  public TextInput(InputStream in, String name) {
    this.in = in instanceof BufferedInputStream ? in : new BufferedInputStream(in);
    this.name = name;
  }

  /**
   * Opens a file.
   *
   * @throws FileNotFoundException if the file does not exist
   */
  public static TextInput open(Path file) throws IOException {
    return new TextInput(new BufferedInputStream(stream(file)), file.toString());
  }

  /** Returns the lines of a file, without trailing blank lines. */
  public static List<String> lines(Path file) throws IOException {
    try (TextInput text = open(file)) {
      return text.lines();
    }
  }

  /** Returns the text of a file, with lines separated by LF. */
  public static String read(Path file) throws IOException {
    return String.join("\n", lines(file));
  }

  /**
   * Returns the line of a password file that holds the password, which is the first line that is
   * not blank. The white space around the password is not removed.
   */
  public static String passwordLine(Path file) throws IOException {
    for (String line : lines(file)) {
      if (!line.isBlank()) {
        return line;
      }
    }
    throw new IOException(file + " contains no password: the file is blank");
  }

  /** Returns the remaining lines, without trailing blank lines. */
  public List<String> lines() throws IOException {
    List<String> lines = new ArrayList<>();
    for (String next = readLine(); next != null; next = readLine()) {
      lines.add(next);
    }
    while (!lines.isEmpty() && lines.getLast().isBlank()) {
      lines.removeLast();
    }
    return lines;
  }

  /**
   * Returns the next line without its terminator, or null at the end of the input. Does not read
   * beyond the line.
   */
  public @Nullable String readLine() throws IOException {
    int next = readCodeUnit();
    if (next == '\n' && afterCarriageReturn) {
      next = readCodeUnit();
    }
    if (next < 0) {
      return null;
    }
    line++;
    bytes.reset();
    for (; next >= 0 && next != '\n' && next != '\r'; next = readCodeUnit()) {
      if (next == 0) {
        throw unreadable(
            "has a NUL character: the file is binary, or UTF-16 without a byte order mark");
      }
      if (isUtf16) {
        bytes.write(next >> 8);
      }
      bytes.write(next);
    }
    afterCarriageReturn = next == '\r';
    return decodeLine();
  }

  private String decodeLine() throws IOException {
    try {
      String text =
          (isUtf16 ? UTF_16BE : UTF_8)
              .newDecoder()
              .decode(ByteBuffer.wrap(bytes.toByteArray()))
              .toString();
      return text.startsWith(BYTE_ORDER_MARK) ? text.substring(BYTE_ORDER_MARK.length()) : text;
    } catch (CharacterCodingException e) {
      throw unreadable(
          isUtf16
              ? "is not UTF-16, although the file has a UTF-16 byte order mark"
              : "is not UTF-8 (another encoding, such as Windows-1252?)");
    }
  }

  /** Reads one UTF-8 byte or one UTF-16 code unit. Returns -1 at the end of the input. */
  private int readCodeUnit() throws IOException {
    int first = countByte(in.read());
    if (!started) {
      started = true;
      if (first == 0xFE || first == 0xFF) {
        if (first + countByte(in.read()) != 0xFE + 0xFF) {
          line = 1;
          throw unreadable("is not UTF-8 (another encoding, or a binary file?)");
        }
        isUtf16 = true;
        isLittleEndian = first == 0xFF;
        return readCodeUnit();
      }
    }
    if (!isUtf16 || first < 0) {
      return first;
    }
    int second = countByte(in.read());
    if (second < 0) {
      throw unreadable("ends in the middle of a UTF-16 character");
    }
    return isLittleEndian ? second << 8 | first : first << 8 | second;
  }

  private int countByte(int next) throws IOException {
    if (next >= 0 && ++totalBytes > MAX_BYTES) {
      throw new IOException(
          String.format(
              Locale.ROOT,
              "%s is larger than %d MiB; is it the right file?",
              name,
              MAX_BYTES >> 20));
    }
    return next;
  }

  private IOException unreadable(String problem) {
    return new IOException(
        String.format(Locale.ROOT, "line %d of %s %s; save it as UTF-8", line, name, problem));
  }

  /**
   * Opens a file. Failures are translated into readable messages, because file system exceptions
   * often contain only the path.
   */
  static InputStream stream(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException(file + " is a directory, not a file");
    }
    try {
      return Files.newInputStream(file);
    } catch (NoSuchFileException e) {
      throw new FileNotFoundException("there is no file " + file);
    } catch (AccessDeniedException e) {
      throw new IOException(
          "this user may not read %s; change its owner or its permissions".formatted(file));
    }
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
