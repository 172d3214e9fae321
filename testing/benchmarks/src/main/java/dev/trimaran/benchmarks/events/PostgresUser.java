package dev.trimaran.benchmarks.events;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The operating system user that runs PostgreSQL. PostgreSQL refuses to run as root, so if the
 * benchmark runs as root, it starts PostgreSQL as the user that the Debian package creates.
 *
 * @param name the user name, or empty to keep the current user
 */
record PostgresUser(String name) {

  static PostgresUser current() {
    return new PostgresUser(System.getProperty("user.name").equals("root") ? "postgres" : "");
  }

  /**
   * Wraps a command line so that the command runs as this user. The wrapper replaces itself with
   * the command, so the pid stays the same.
   */
  List<String> line(List<String> command) {
    if (name.isEmpty()) {
      return command;
    }
    List<String> line = new ArrayList<>();
    line.addAll(List.of("setpriv", "--reuid", name, "--regid", name, "--clear-groups"));
    line.addAll(command);
    return line;
  }

  void takeOwnership(Path file) throws IOException {
    if (!name.isEmpty()) {
      var users = file.getFileSystem().getUserPrincipalLookupService();
      Files.setOwner(file, users.lookupPrincipalByName(name));
    }
  }
}
