package dev.trimaran.cli.cluster;

import dev.trimaran.cli.output.Output;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.local.Layout;
import dev.trimaran.client.local.Layout.Member;
import dev.trimaran.client.local.LocalCredentials;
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
  boolean appliesTo(WritableDirectory cluster) {
    return isRequested || cluster.credentials().isPresent();
  }

  /** Rejects the options that contradict a secure cluster. */
  void check(boolean hasInsecure, boolean hasAuthority, List<String> serverFlags) {
    if (hasInsecure || hasAuthority) {
      throw TrimaranException.usage(
          (hasInsecure ? "--insecure" : "--tls-ca")
              + " cannot be used with a secure cluster, which has its own certificates",
          "omit the option, or choose another --dir for a cluster without --secure");
    }
    LocalSecurity.requireNoReservedFlag(serverFlags);
  }

  /** Rejects starting a secure cluster in clear text because its layout file is damaged or lost. */
  void requireNeverSecured(WritableDirectory cluster) {
    if (Files.exists(cluster.loginsMark())) {
      throw TrimaranException.failed(
          "BAD_CLUSTER_FILE",
          "the cluster in "
              + cluster.path()
              + " is secure, but the line secure=true of its cluster.properties is missing",
          "restore that line, or run this command again with --secure");
    }
  }

  /** Rejects securing a cluster whose nodes are running in clear text. */
  void requireConvertible(WritableDirectory cluster, boolean isDown) {
    if (isRequested && !isDown && cluster.credentials().isEmpty()) {
      throw TrimaranException.wrongState(
          "OTHER_LAYOUT",
          "nodes of this cluster are already running without --secure",
          "stop the nodes with trimaran down, then run this command again; the data is kept");
    }
  }

  /** Creates and renews the files that the nodes need. */
  void prepare(WritableDirectory cluster, Layout layout, boolean isDown, Output printer)
      throws IOException {
    List<String> renewed = new LocalSecurity(cluster).prepare(layout, isDown);
    if (!renewed.isEmpty()) {
      printer.note("trimaran: renewed the certificates of " + String.join(", ", renewed));
    }
  }

  /**
   * Checks the logins, if the cluster is secure and no earlier start has done so.
   *
   * @param hadData whether the cluster existed before this command, and so may have had users
   */
  void complete(WritableDirectory cluster, boolean hadData, Duration timeout, Output printer)
      throws IOException, InterruptedException {
    LocalCredentials files = cluster.credentials().orElse(null);
    if (files == null || Files.exists(cluster.loginsMark())) {
      return;
    }
    List<Member> members = cluster.requireMembers().raftMembers();
    LoginSetup logins = new LoginSetup(files, printer::note, timeout);
    if (hadData) {
      logins.checkStore(members.getFirst());
    }
    if (members.getFirst().eventsPort() == 0 || logins.checkEventStore(members.getFirst())) {
      WritableDirectory.setMark(cluster.loginsMark(), true);
    }
  }
}
