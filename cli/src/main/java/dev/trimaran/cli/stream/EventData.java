package dev.trimaran.cli.stream;

import com.google.protobuf.ByteString;
import dev.trimaran.base.file.TextInput;
import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads event data from the command line or standard input. Data declared as JSON is validated,
 * because an event cannot be corrected after it is stored.
 */
final class EventData {

  private EventData() {}

  /** Returns the data of one event given on the command line. */
  static ByteString fromArgument(String text, boolean binary) {
    return binary ? ByteString.copyFromUtf8(text) : json(text, "DATA");
  }

  /** Returns the value of {@code --metadata}. */
  static ByteString metadata(String text) {
    Optional<String> error = syntaxError(text);
    if (error.isPresent() || !text.strip().startsWith("{")) {
      throw TrimaranException.usage(
          "--metadata is not a JSON object" + error.map(reason -> ": " + reason).orElse(""),
          "quote it for the shell, as in --metadata '{\"$subject\": \"customer-1\"}'");
    }
    return ByteString.copyFromUtf8(text);
  }

  /** Reads the entire input as the data of one event. */
  static ByteString readAll(InputStream in, boolean binary) throws IOException {
    return binary ? ByteString.readFrom(in) : json(String.join("\n", lines(in)), "standard input");
  }

  /** Reads one event per line. Blank lines are skipped unless the data is binary. */
  static List<ByteString> eachLine(InputStream in, boolean binary) throws IOException {
    List<String> lines = lines(in);
    List<ByteString> events = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      if (binary) {
        events.add(ByteString.copyFromUtf8(lines.get(i)));
      } else if (!lines.get(i).isBlank()) {
        events.add(jsonLine(lines.get(i), i + 1));
      }
    }
    return events;
  }

  private static ByteString jsonLine(String line, int number) {
    Optional<String> error = syntaxError(line);
    if (error.isPresent()) {
      throw TrimaranException.invalid(
          "NO_JSON",
          "line " + number + " is not valid JSON: " + error.get(),
          "--lines needs one complete JSON value on each line; jq -c '.[]' converts an array");
    }
    return ByteString.copyFromUtf8(line);
  }

  private static List<String> lines(InputStream in) throws IOException {
    return TextInput.lines(in, "standard input");
  }

  private static ByteString json(String text, String source) {
    syntaxError(text)
        .ifPresent(syntaxError -> {
          throw TrimaranException.invalid(
              "NO_JSON",
              source + " is not valid JSON: " + syntaxError,
              text.isBlank()
                  ? "pass the data after the stream and the event type: trimaran stream append STREAM TYPE"
                      + " '{\"total\": 12}', or pass --binary for an empty event"
                  : "quote JSON for the shell, as in '{\"total\": 12}', or pass --binary for other data");
        });
    return ByteString.copyFromUtf8(text);
  }

  /**
   * Returns the reason why the text is not a single JSON value (RFC 8259), or empty if it is valid.
   */
  private static Optional<String> syntaxError(String text) {
    try (JsonParser parser = new JsonFactory().createParser(ObjectReadContext.empty(), text)) {
      if (parser.nextToken() == null) {
        return Optional.of("it is empty");
      }
      parser.skipChildren();
      return parser.nextToken() == null
          ? Optional.empty()
          : Optional.of("another value follows the first");
    } catch (UnexpectedEndOfInputException _) {
      return Optional.of("the value is incomplete");
    } catch (JacksonException e) {
      // The parser's own message names its classes and settings.
      int line = e.getLocation().getLineNr();
      String column = "column " + e.getLocation().getColumnNr();
      return Optional.of(
          "unexpected text near " + (line > 1 ? "line " + line + ", " : "") + column);
    }
  }
}
