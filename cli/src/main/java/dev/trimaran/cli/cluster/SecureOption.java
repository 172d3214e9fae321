package dev.trimaran.cli.cluster;

import dev.trimaran.cli.cluster.Layout.Member;
import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.cli.output.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Option;

/** The {@code --secure} option of {@code up}. A directory stays secure once it has been secured. */
final class SecureOption {

  @Option(
      names = "--secure",
      description =
          "Require TLS, a client certificate and a login on every port. The certificates and random"
              + " passwords are created in the cluster directory, where the other subcommands find"
              + " them. An existing cluster must be stopped first, and keeps its data. The cluster"
              + " stays secure on later starts.")
  boolean isRequested;

  /** Returns whether the cluster is secure, or is going to be. */
  boolean appliesTo(ClusterDirectory cluster) {
    return isRequested || cluster.credentials().isPresent();
  }

  /** Rejects the options that contradict a secure cluster. */
  void check(boolean hasInsecure, boolean hasAuthority, List<String> serverFlags) {
    if (hasInsecure || hasAuthority) {
      throw new CliError(
          ExitCode.USAGE,
          "USAGE",
          (hasInsecure ? "--insecure" : "--tls-ca")
              + " cannot be used with a secure cluster, which has its own certificates",
          "omit the option, or choose another --dir for a cluster without --secure");
    }
    LocalSecurity.requireNoReservedFlag(serverFlags);
  }

  /** Rejects securing a cluster whose nodes are running in clear text. */
  void requireConvertible(ClusterDirectory cluster, boolean isDown) {
    if (isRequested && !isDown && cluster.credentials().isEmpty()) {
      throw new CliError(
          ExitCode.NOT_FOUND,
          "OTHER_LAYOUT",
          "nodes of this cluster are already running without --secure",
          "stop the nodes with trimaran down, then run this command again; the data is kept");
    }
  }

  /** Creates and renews the files that the nodes need. */
  void prepare(ClusterDirectory cluster, Layout layout, boolean isDown, Output printer)
      throws IOException {
    List<String> renewed = new LocalSecurity(cluster).prepare(layout, isDown);
    if (!renewed.isEmpty()) {
      printer.note("trimaran: renewed the certificates of " + String.join(", ", renewed));
    }
  }

  /**
   * Completes the logins, if the cluster is secure and no earlier start has done so.
   *
   * @param isConverted whether this command has secured a cluster that already had data
   */
  void complete(ClusterDirectory cluster, boolean isConverted, Duration timeout, Output printer)
      throws IOException, InterruptedException {
    LocalCredentials files = cluster.credentials().orElse(null);
    if (files == null || Files.exists(cluster.loginsMark())) {
      return;
    }
    List<Member> members = cluster.requireMembers().raftMembers();
    LoginSetup logins = new LoginSetup(files, printer::note, timeout);
    if (isConverted) {
      logins.checkStore(members.getFirst());
    }
    if (members.getFirst().eventsPort() == 0 || logins.completeEventStore(members)) {
      Files.write(cluster.loginsMark(), new byte[0]);
    }
  }
}
