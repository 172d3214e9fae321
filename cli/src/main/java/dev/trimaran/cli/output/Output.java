package dev.trimaran.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.text.Json;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Writes the output of a subcommand in the selected format. */
public final class Output {

  private final Console console;
  private final OutputFormat format;

  public Output(Console console, OutputFormat format) {
    this.console = console;
    this.format = format;
  }

  /**
   * Writes one result.
   *
   * @param data the result for JSON and YAML output, as maps, lists, strings, numbers and booleans
   * @param text prints the result for text output
   */
  public void result(Object data, Consumer<PrintStream> text) {
    switch (format) {
      case table -> text.accept(console.out());
      case json -> console.out().println(Json.write(data));
      case yaml -> console.out().print("---\n" + Yaml.write(data));
    }
    console.out().flush();
  }

  /** Writes one result whose text form is a single line. */
  public void result(Object data, String line) {
    result(data, out -> out.println(line));
  }

  /**
   * Writes the same output as {@link #result} does for a list of strings, but prints each item as
   * it arrives. If the source fails, a JSON document stays incomplete.
   *
   * @param source passes each item to a predicate, which returns false once nobody reads the output
   */
  public void list(String field, Consumer<Predicate<String>> source) {
    PrintStream out = console.out();
    var isFirst = new AtomicBoolean(true);
    source.accept(item -> {
      boolean opens = isFirst.getAndSet(false);
      switch (format) {
        case table -> out.println(item);
        case json -> out.print((opens ? "{\"" + field + "\":[" : ",") + Json.write(item));
        case yaml -> out.print((opens ? "---\n" + field + ":\n" : "") + "  - " + Yaml.write(item));
      }
      return !out.checkError(); // This also flushes.
    });
    if (isFirst.get()) {
      result(Map.of(field, List.of()), _ -> {});
    } else if (format == OutputFormat.json) {
      out.println("]}");
    }
  }

  /**
   * Returns bytes as a field of a result: as text, or as {@code NAME_base64} if they are not UTF-8.
   */
  public static Map<String, Object> field(String name, byte[] bytes) {
    String text = new String(bytes, UTF_8);
    return Arrays.equals(text.getBytes(UTF_8), bytes)
        ? Map.of(name, text)
        : Map.of(name + "_base64", Base64.getEncoder().encodeToString(bytes));
  }

  /** Prints a progress message, but only for text output in a terminal. */
  public void progress(String line) {
    if (console.terminal() && format == OutputFormat.table) {
      console.err().println(line);
    }
  }

  /** Overwrites the current progress line, but only for text output in a terminal. */
  void updateProgress(String line) {
    if (console.terminal() && format == OutputFormat.table) {
      console.err().print("\r\u001b[K" + line);
      console.err().flush();
    }
  }

  /** Prints a line to standard error, unless the output is JSON or YAML. */
  public void info(String line) {
    if (format == OutputFormat.table) {
      note(line);
    }
  }

  /** Prints a notice to standard error, in any output format. */
  public void note(String line) {
    console.err().println(line);
  }

  /** Writes an error to standard error. */
  public void error(TrimaranException failure) {
    error(failure, false);
  }

  /**
   * Writes an error.
   *
   * @param isClusterRunning whether other nodes have responded, so that the hint must not advise
   *     starting a cluster
   */
  public void error(TrimaranException failure, boolean isClusterRunning) {
    TrimaranException error =
        Failures.rephrase(
            failure, isClusterRunning ? FlagPhrases::ofRunningCluster : FlagPhrases::of);
    Map<String, Object> body = new LinkedHashMap<>();
    body.put("code", error.code());
    body.put("message", error.message());
    body.put("hint", error.hint());
    // In this output, a read or a wait that timed out is definite.
    body.put("definite", !error.code().equals("INDEFINITE"));
    Map<String, Object> document = Map.of("error", body);
    switch (format) {
      case table -> {
        // The server starts its own errors with the same prefix.
        console.err().println("trimaran: " + error.message().replaceFirst("^trimaran: ", ""));
        if (!error.hint().isEmpty()) {
          console.err().println("  next: " + error.hint());
        }
      }
      case json -> console.err().println(Json.write(document));
      case yaml -> console.err().print("---\n" + Yaml.write(document));
    }
    console.err().flush();
  }
}
