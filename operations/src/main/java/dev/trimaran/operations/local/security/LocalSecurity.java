package dev.trimaran.operations.local.security;

import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.base.tls.CertificateNames;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.local.LocalCredentials;
import dev.trimaran.client.local.LocalCredentials.Password;
import dev.trimaran.operations.local.directory.ServerFlags;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import dev.trimaran.operations.local.layout.Layout;
import dev.trimaran.operations.local.layout.Layout.Member;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateDirectory;
import dev.trimaran.pki.CertificateDirectory.Entry;
import dev.trimaran.pki.CertificateDirectory.Status;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.pki.Credential;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Creates and renews the certificates and passwords of a secure local cluster, and configures its
 * nodes with them.
 *
 * <ol>
 *   <li>Every port requires a client certificate. Metrics have no other credential, and a
 *       revocation would have no effect on a client that may omit its certificate.
 *   <li>A node receives only the paths of secrets, because other users can read a command line.
 *   <li>Only missing files are created, so an interrupted command can be repeated.
 *   <li>A revoked certificate is never renewed, because that would undo the revocation. Only a new
 *       node, which reuses the name of a removed node, gets a replacement.
 * </ol>
 */
public final class LocalSecurity {

  /** A certificate is renewed if it expires within this time. */
  static final Duration RENEWAL_PERIOD = Duration.ofDays(30);

  /** Server flags that would replace the files on which the CLI relies, or turn a login off. */
  private static final List<String> RESERVED_FLAGS =
      List.of(
          "--tls-cert",
          "--tls-key",
          "--tls-ca",
          "--tls-crl",
          "--tls-mode",
          "--auto-tls",
          "--peer-tls-cert",
          "--peer-tls-key",
          "--peer-tls-ca",
          "--peer-tls-crl",
          "--peer-tls-mode",
          "--peer-auto-tls",
          "--events-tls-cert",
          "--events-tls-key",
          "--events-authentication",
          "--events-admin-password-file",
          "--events-ops-password-file",
          "--cache-tls-cert",
          "--cache-tls-key",
          "--cache-tls-ca",
          "--cache-password-file",
          "--auth-root-password-file",
          "--auth-certificate-users",
          "--dashboard-password-file");

  /** Variables that nodes must not inherit, because they would compete with the directory. */
  public static final List<String> RESERVED_VARIABLES =
      Stream.concat(
              RESERVED_FLAGS.stream(),
              RESERVED_FLAGS.stream().map(flag -> flag.replaceFirst("-file$", "")))
          .map(ServerFlags::variable)
          .distinct()
          .toList();

  private final WritableDirectory cluster;
  private final LocalCredentials files;
  private final CertificateDirectory certificates;

  public LocalSecurity(WritableDirectory cluster) {
    this.cluster = cluster;
    this.files = new LocalCredentials(cluster.path());
    this.certificates = new CertificateDirectory(files.certificates());
  }

  /** Rejects the server flags that a secure cluster sets itself. */
  public static void requireNoReservedFlag(List<String> serverFlags) {
    for (String word : serverFlags) {
      String flag = word.split("=", 2)[0];
      if (RESERVED_FLAGS.contains(flag)) {
        throw TrimaranException.usage(
            flag
                + " cannot be used with a secure cluster, which has its own TLS and login settings",
            "omit the flag (trimaran up --reset-flags drops the saved flags), or run the nodes with"
                + " trimaran server and your own settings");
      }
    }
  }

  /**
   * Creates the missing files of all nodes, and renews the certificates that expire soon. Running
   * nodes reload renewed certificates.
   *
   * @param isDown whether all nodes are stopped. Running nodes would reject new CAs and passwords
   * @return the names whose existing certificates were replaced
   */
  public List<String> prepare(Layout layout, boolean isDown) throws IOException {
    List<Path> required =
        new ArrayList<>(List.of(certificates.authority(), certificates.peerAuthority()));
    Stream.of(Password.values()).map(files::file).forEach(required::add);
    for (Path file : required) {
      if (!isDown && !Files.exists(file)) {
        throw TrimaranException.wrongState(
            "NO_CREDENTIALS",
            file + " is missing, and cannot be replaced while nodes are running",
            "restore the file, or run trimaran down and then this command again");
      }
    }
    DurableFiles.createDirectories(files.passwords());
    for (Password password : Password.values()) {
      WritableDirectory.createSecret(files.file(password));
    }
    DurableFiles.createDirectories(files.certificates());
    try {
      if (!certificates.isInitialized()) {
        certificates.init(CertificateAuthority.DEFAULT_VALIDITY);
      }
      List<Entry> entries = certificates.entries();
      List<String> renewed = new ArrayList<>();
      if (prepareClient(entries)) {
        renewed.add(LocalCredentials.KV_USER);
      }
      for (Member member : layout.members()) {
        if (prepareNode(member, entries)) {
          renewed.add(member.name());
        }
      }
      return renewed;
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  /** Returns the server flags of a node, after issuing or renewing its certificates. */
  public List<String> flags(Member member) {
    try {
      prepareNode(member, certificates.entries());
    } catch (IOException e) {
      throw unusable(e);
    }
    Credential.Paths own = certificates.credential(member.name());
    Credential.Paths peer = certificates.peerCredential(member.name());
    List<String> flags = new ArrayList<>();
    add(flags, "--tls-cert", own.certificate());
    add(flags, "--tls-key", own.key());
    add(flags, "--tls-ca", certificates.authority());
    add(flags, "--tls-crl", certificates.revocations());
    add(flags, "--peer-tls-cert", peer.certificate());
    add(flags, "--peer-tls-key", peer.key());
    add(flags, "--peer-tls-ca", certificates.peerAuthority());
    add(flags, "--peer-tls-crl", certificates.peerRevocations());
    add(flags, "--dashboard-password-file", files.file(Password.DASHBOARD));
    if (!member.isAdded()) {
      add(flags, "--auth-root-password-file", files.file(Password.KV));
    }
    if (member.eventsPort() != 0) {
      add(flags, "--events-admin-password-file", files.file(Password.EVENTS));
      add(flags, "--events-ops-password-file", files.file(Password.EVENTS_OPS));
    }
    if (member.cachePort() != 0) {
      add(flags, "--cache-password-file", files.file(Password.CACHE));
    }
    return flags;
  }

  private static void add(List<String> flags, String flag, Path file) {
    flags.addAll(List.of(flag, WritableDirectory.absolute(file)));
  }

  /** Copies the certificates and passwords of another secure cluster. */
  public void copyFrom(LocalCredentials source) throws IOException {
    copyTree(source.certificates(), files.certificates());
    copyTree(source.passwords(), files.passwords());
  }

  private static void copyTree(Path source, Path target) throws IOException {
    WritableDirectory.clear(target); // An unfinished restore may have left a partial copy.
    DurableFiles.createDirectories(target);
    Path root = source.toRealPath();
    try (Stream<Path> tree = Files.walk(root)) {
      for (Path file : tree.skip(1).toList()) {
        Path copy = target.resolve(root.relativize(file));
        if (Files.isDirectory(file)) {
          DurableFiles.createDirectories(copy);
        } else {
          DurableFiles.replace(copy, out -> Files.copy(file, out));
        }
      }
    }
  }

  /** Issues the CLI's certificate if necessary, and returns whether it replaced one. */
  private boolean prepareClient(List<Entry> entries) throws IOException {
    String name = LocalCredentials.KV_USER;
    List<Credential.Paths> paths = List.of(certificates.credential(name));
    List<Entry> own = select(entries, paths);
    requireNotRevoked(own, name);
    if (isComplete(paths) && own.stream().allMatch(LocalSecurity::isCurrent)) {
      return false;
    }
    certificates.issueClient(name, CertificateRequest.DEFAULT_VALIDITY, true);
    return !own.isEmpty();
  }

  /** Issues a node's certificates if necessary, and returns whether they replaced others. */
  private boolean prepareNode(Member member, List<Entry> entries) throws IOException {
    String name = member.name();
    List<Credential.Paths> paths =
        List.of(certificates.credential(name), certificates.peerCredential(name));
    List<Entry> own = select(entries, paths);
    if (!cluster.isVacant(member)) {
      requireNotRevoked(own, name);
    }
    List<String> hosts = new ArrayList<>(hosts(member.host()));
    boolean coversHost =
        own.stream()
            .allMatch(each -> CertificateNames.matchesHost(each.certificate(), member.host()));
    if (isComplete(paths) && coversHost && own.stream().allMatch(LocalSecurity::isCurrent)) {
      return false;
    }
    // Keep the hosts that the user has added with trimaran cert.
    own.forEach(each -> hosts.addAll(CertificateNames.hosts(each.certificate())));
    certificates.issueNode(name, hosts, CertificateRequest.DEFAULT_VALIDITY, true);
    return !own.isEmpty();
  }

  private static List<Entry> select(List<Entry> entries, List<Credential.Paths> paths) {
    return entries.stream()
        .filter(entry -> paths.stream().anyMatch(each -> each.certificate().equals(entry.file())))
        .toList();
  }

  private static boolean isComplete(List<Credential.Paths> paths) {
    return paths.stream()
        .allMatch(each -> Files.exists(each.certificate()) && Files.exists(each.key()));
  }

  /** A certificate of a replaced CA is current, because the user decides the pace of a rotation. */
  private static boolean isCurrent(Entry entry) {
    Instant expiry = entry.certificate().getNotAfter().toInstant();
    return (entry.status() == Status.VALID || entry.status() == Status.OLD_CA)
        && expiry.isAfter(Instant.now().plus(RENEWAL_PERIOD));
  }

  private void requireNotRevoked(List<Entry> own, String name) {
    for (Entry entry : own) {
      if (entry.status() == Status.REVOKED) {
        throw TrimaranException.denied(
            "REVOKED",
            "the certificate " + entry.file() + " has been revoked",
            "issue a new one with: trimaran cert renew " + name + " " + certificatesOption());
      }
    }
  }

  /** Returns the names by which clients can reach a node that listens on {@code host}. */
  private static List<String> hosts(String host) throws IOException {
    if (!InetAddress.getByName(host).isAnyLocalAddress()) {
      return List.of(host);
    }
    Stream<String> addresses =
        NetworkInterface.networkInterfaces()
            .flatMap(NetworkInterface::inetAddresses)
            .filter(address -> !address.isLinkLocalAddress())
            .map(address -> address.getHostAddress().replaceFirst("%.*", ""));
    return Stream.concat(Stream.of(host), addresses).toList();
  }

  private String certificatesOption() {
    return "--dir " + ClusterDirectory.shellQuote(files.certificates().toString());
  }

  private TrimaranException unusable(IOException failure) {
    return TrimaranException.failed(
        "BAD_CERTIFICATES",
        "cannot prepare the cluster's certificates: " + Failures.describe(failure),
        "to start over with new CAs, run trimaran down, delete "
            + files.certificates()
            + " and run trimaran up; the data is kept, but all clients need new certificates");
  }
}
