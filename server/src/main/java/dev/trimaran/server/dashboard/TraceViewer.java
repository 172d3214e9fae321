package dev.trimaran.server.dashboard;

import dev.trimaran.base.file.TextInput;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.raft.node.trace.Trace;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.http.PortTls;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** The {@code trimaran trace open} subcommand, which shows trace files in the dashboard. */
public final class TraceViewer {

  private static final String USAGE =
      """
      Usage: trimaran trace open PATH... [--at MICROS] [--port PORT]

      Shows Raft traces in the dashboard's trace viewer. Prints the viewer's URL, and serves it
      until you press Ctrl-C.

        PATH    A trace file from a node, a simulation or the dashboard, or a directory that
                contains *.ndjson trace files.
        --at    Time to show first, in microseconds, as in the field "t" of a trace line.
        --port  TCP port to listen on at 127.0.0.1. Default: any free port.

      Example:
        trimaran trace open n1.ndjson n2.ndjson n3.ndjson
      """;

  private static final Pattern SAVED_TRACE =
      Pattern.compile("<script id=\"saved-trace\" type=\"application/json\">([^<]*)</script>");

  private TraceViewer() {}

  /** Starts the viewer and returns 0, or prints an error and returns a nonzero exit code. */
  public static int run(List<String> arguments, PrintStream out, PrintStream err) {
    if (arguments.contains("--help") || arguments.contains("-h")) {
      out.print(USAGE);
      return 0;
    }
    List<String> rest = new ArrayList<>(arguments);
    long at = removeOption(rest, "--at");
    long port = removeOption(rest, "--port");
    if (rest.size() < 2
        || !rest.getFirst().equals("open")
        || port > 65_535
        || rest.stream().anyMatch(word -> word.startsWith("--"))) {
      err.print(USAGE);
      return 2;
    }
    try {
      List<String> lines = new ArrayList<>();
      for (String path : rest.subList(1, rest.size())) {
        read(Path.of(path), lines);
      }
      if (lines.isEmpty()) {
        throw new IOException(
            "no trace lines were found; to record a trace, start a node with --trace-file");
      }
      WebServer server = serve(lines, (int) Math.max(0, port));
      out.println("http://127.0.0.1:" + server.port() + "/#/raft" + (at < 0 ? "" : "?t=" + at));
      return 0;
    } catch (IOException | JacksonException e) {
      err.println("trimaran: " + e.getMessage());
      return 1;
    }
  }

  /** Removes a numeric option from the arguments and returns its value, or -1 if it is absent. */
  private static long removeOption(List<String> arguments, String option) {
    int at = arguments.indexOf(option);
    if (at < 0 || at + 1 == arguments.size() || !arguments.get(at + 1).matches("\\d{1,18}")) {
      return -1;
    }
    arguments.remove(at);
    return Long.parseLong(arguments.remove(at));
  }

  private static void read(Path path, List<String> lines) throws IOException {
    if (Files.isDirectory(path)) {
      try (Stream<Path> files = Files.walk(path)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          if (Files.isRegularFile(file) && file.toString().matches("(?s).*\\.ndjson(\\.old)?")) {
            read(file, lines);
          }
        }
      }
      return;
    }
    List<String> fileLines = savedLines(TextInput.lines(path));
    for (int i = 0; i < fileLines.size(); i++) {
      long version = version(fileLines.get(i));
      if (version == Trace.VERSION) {
        lines.add(fileLines.get(i).strip());
      } else if (version > Trace.VERSION) {
        throw new IOException(
            path + " was written by a newer release of Trimaran; open it with that release");
      } else if (!fileLines.get(i).isBlank() && !fileLines.get(i).startsWith("{\"v\":")) {
        // A crash can truncate a trace line, so an unparsable line is skipped if it starts like a
        // trace line. This line does not.
        throw new IOException(path + ", line " + (i + 1) + ": not a trace line");
      }
    }
  }

  /** Returns the trace in a page that the dashboard has saved, or else the file's own lines. */
  private static List<String> savedLines(List<String> file) {
    for (String line : file) {
      Matcher saved = SAVED_TRACE.matcher(line);
      if (saved.matches()) {
        return Request.JSON
            .readTree(saved.group(1))
            .path("lines")
            .valueStream()
            .filter(each -> each.has("v"))
            .map(JsonNode::toString)
            .toList();
      }
    }
    return file;
  }

  private static long version(String line) {
    try {
      JsonNode fields = Request.JSON.readTree(line);
      return fields.path("t").isNumber() ? fields.path("v").asLong(0) : 0;
    } catch (JacksonException e) {
      return 0;
    }
  }

  private static WebServer serve(List<String> lines, int port) throws IOException {
    Route feed =
        request -> {
          var out = new BufferedOutputStream(request.stream("text/event-stream"));
          Collector.writeEvent(out, "{\"kind\":\"hello\",\"file\":true,\"nodes\":{}}");
          lines.forEach(line -> Collector.writeEvent(out, line));
          out.flush();
          return null;
        };
    var listen = new HostPort("127.0.0.1", port);
    var config = new ServerConfig.Dashboard(listen, new LinkedHashMap<>(), Optional.empty());
    return new WebServer(
        config,
        PortTls.NONE,
        new DashboardNodes(config, "viewer", null),
        Map.of("GET /api/feed", feed),
        MemoryAccount.forRoles());
  }
}
