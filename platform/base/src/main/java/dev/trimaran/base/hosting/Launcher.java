package dev.trimaran.base.hosting;

import dev.trimaran.base.file.Platform;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/** Command lines that run the {@code trimaran} command, and the quoting for a user's shell. */
public final class Launcher {

  private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*\"|[^\\s\"])+");

  private Launcher() {}

  /** Returns the path of the launcher that has started this JVM, or an empty string. */
  public static String path() {
    return System.getProperty("trimaran.launcher", "");
  }

  /**
   * Returns the command line of a subcommand.
   *
   * <p>On Windows it starts the JVM directly, with the options of {@code trimaran.cmd}. Otherwise
   * the caller would get the process of {@code cmd.exe}, which could be killed without its JVM, and
   * which would interpret the arguments.
   */
  public static List<String> command(String launcher, List<String> words) {
    List<String> command = new ArrayList<>();
    String options = System.getProperty("trimaran.options");
    if (options == null || !launcher.equals(path())) {
      command.add(launcher);
    } else {
      String kind =
          switch (words.getFirst()) {
            case "server", "etcd", "trace" -> "server";
            case "learn" -> "learn";
            default -> "cli";
          };
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      for (String name : List.of("common", kind.equals("server") ? "g1" : "serial", kind)) {
        command.add("@" + Path.of(options, name + ".options"));
      }
      WORD.matcher(Objects.requireNonNullElse(System.getenv("TRIMARAN_JAVA_OPTS"), ""))
          .results()
          .forEach(word -> command.add(word.group().replace("\"", "")));
      for (String name : List.of("command", "launcher", "options", "jars")) {
        command.add("-Dtrimaran." + name + "=" + System.getProperty("trimaran." + name));
      }
      command.addAll(List.of("-cp", System.getProperty("trimaran.jars") + File.separator + "*"));
      command.add("dev.trimaran." + kind + ".Main");
    }
    command.addAll(words);
    return command;
  }

  /** Quotes a word for this system's usual shell, if that is necessary. */
  public static String quote(String word) {
    if (Platform.isWindows()) {
      return word.matches("[\\p{L}\\p{N}/\\\\._+:~-]+")
          ? word
          : '"' + word.replace("\"", "\"\"") + '"';
    }
    return word.matches("[\\p{L}\\p{N}/._+,:@%-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
