package dev.trimaran.base.file;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads user-written text. The text must be UTF-8, or UTF-16 with a byte order mark. Lines may end
 * with LF, CRLF or CR. A byte order mark is removed from the start of any line, because
 * concatenated files can contain several.
 *
 * <p>The message of every {@link IOException} is suitable for showing to the user.
 */
public final class TextInput {

  /**
   * The maximum input size, which is far larger than any handwritten file. The limit makes reading
   * fail quickly if the user passes the path of a disk device or a log file by mistake.
   */
  private static final int MAX_MIB = 64;

  private TextInput() {}

  /** Returns the text of a file, with lines separated by LF, and without trailing blank lines. */
  public static String read(Path file) throws IOException {
    return String.join("\n", lines(file));
  }

  /** Returns the lines of a file, without trailing blank lines. */
  public static List<String> lines(Path file) throws IOException {
    return withoutTrailingBlanks(decode(bytes(file), file.toString()));
  }

  /**
   * Returns the lines of a stream, without trailing blank lines.
   *
   * @param name the name of the input in error messages
   */
  public static List<String> lines(InputStream in, String name) throws IOException {
    return withoutTrailingBlanks(decode(bytes(in, name), name));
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

  /** Returns all lines of a text, including trailing blank lines. */
  public static List<String> decode(byte[] bytes, String name) throws IOException {
    int mark = bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar();
    // Invalid bytes become NUL, which no text contains, so that the error can name their line.
    String text =
        (mark == 0xFEFF || mark == 0xFFFE ? UTF_16 : UTF_8)
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPLACE)
            .replaceWith("\0")
            .decode(ByteBuffer.wrap(bytes))
            .toString();
    int invalid = text.indexOf('\0');
    if (invalid >= 0) {
      throw new IOException(
          ("line %s of %s is not UTF-8 text (Windows-1252, UTF-16 without a byte order mark, or a"
                  + " binary file?); save it as UTF-8")
              .formatted(text.substring(0, invalid + 1).lines().count(), name));
    }
    return text.lines().map(line -> line.startsWith("\uFEFF") ? line.substring(1) : line).toList();
  }

  private static List<String> withoutTrailingBlanks(List<String> all) {
    List<String> lines = new ArrayList<>(all);
    while (!lines.isEmpty() && lines.getLast().isBlank()) {
      lines.removeLast();
    }
    return lines;
  }

  /**
   * Returns the content of a file. Failures are translated into readable messages, because file
   * system exceptions often contain only the path.
   *
   * @throws FileNotFoundException if the file does not exist
   */
  public static byte[] bytes(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException(file + " is a directory, not a file");
    }
    try (InputStream in = Files.newInputStream(file)) {
      return bytes(in, file.toString());
    } catch (NoSuchFileException _) {
      throw new FileNotFoundException("there is no file " + file);
    } catch (AccessDeniedException _) {
      throw new IOException(
          "this user may not read %s; change its owner or its permissions".formatted(file));
    }
  }

  private static byte[] bytes(InputStream in, String name) throws IOException {
    byte[] content = in.readNBytes((MAX_MIB << 20) + 1);
    if (content.length > MAX_MIB << 20) {
      throw new IOException(name + " is larger than " + MAX_MIB + " MiB; is it the right file?");
    }
    return content;
  }
}
