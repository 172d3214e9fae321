package dev.trimaran.operations.local.security;

import static dev.trimaran.operations.local.layout.ClusterDirectory.shellQuote;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.client.local.LocalCredentials;
import dev.trimaran.client.local.LocalCredentials.Password;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.layout.Layout;
import dev.trimaran.operations.local.layout.Layout.Member;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Shell commands that connect third-party clients to a secure local cluster. A command reads its
 * password from the file and passes it in the environment, so the password appears neither on the
 * terminal nor in a process's arguments.
 */
public record ClientExamples(LocalCredentials files, Layout layout) {

  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    Member first = layout.raftMembers().getFirst();
    String tls =
        "--cacert %s --cert %s --key %s"
            .formatted(quote(files.authority()), quote(files.certificate()), quote(files.key()));
    String endpoints = shellQuote(layout.joinRaftMembers(member -> "https://" + member.client()));
    lines.add("etcdctl --endpoints " + endpoints + " " + tls + " get hello");
    if (first.cachePort() != 0) {
      lines.add(
          "REDISCLI_AUTH=%s redis-cli -h %s -p %s --tls %s set hello world"
              .formatted(read(Password.CACHE), first.host(), first.cachePort(), tls));
    }
    if (first.eventsPort() != 0) {
      lines.add(
          "export KURRENTDB_URL=\"kurrentdb://%s:%s@%s?tlsCaFile=%s&userCertFile=%s&userKeyFile=%s\""
              .formatted(
                  LocalCredentials.EVENTS_USER,
                  read(Password.EVENTS),
                  layout.joinRaftMembers(Member::secureEvents),
                  parameter(files.authority()),
                  parameter(files.certificate()),
                  parameter(files.key())));
    }
    return lines;
  }

  private String read(Password password) {
    return "$(cat " + quote(files.file(password)) + ")";
  }

  private static String quote(Path file) {
    return shellQuote(file.toString());
  }

  /** Encodes a path for a URL. The result is also safe between a shell's double quotes. */
  private static String parameter(Path file) {
    return URLEncoder.encode(WritableDirectory.absolute(file), UTF_8)
        .replace("%2F", "/")
        .replace("+", "%20");
  }
}
