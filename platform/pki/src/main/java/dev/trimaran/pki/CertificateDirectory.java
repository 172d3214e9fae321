package dev.trimaran.pki;

import dev.trimaran.base.Checks;
import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.base.file.PemFile;
import dev.trimaran.base.tls.CertificateNames;
import dev.trimaran.base.tls.Issuers;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The CAs and certificates of one cluster, as {@code trimaran cert} and {@code trimaran up
 * --secure} store them.
 *
 * <pre>
 * ca.crt, ca.key, ca.crl                  the CA of the client ports and their clients
 * peer-ca.crt, peer-ca.key, peer-ca.crl   the CA of the connections between nodes
 * NAME.crt, NAME.key                      a client, or the client ports of a node
 * NAME-peer.crt, NAME-peer.key            a node's certificate for its peers
 * issued/SERIAL.crt                       every issued certificate, so that it can be revoked
 * previous/SERIAL.crt, SERIAL.key         a replaced CA, until its rotation is finished
 * </pre>
 *
 * <p>There are two CAs because a peer is whoever has a certificate of the peer CA. With one CA,
 * every client could act as a node.
 *
 * <p>The messages of all exceptions are suitable for showing to the user. An invalid name or host
 * causes an {@link IllegalArgumentException}, and a key that would be overwritten causes a {@link
 * FileAlreadyExistsException}.
 */
public final class CertificateDirectory {

  private static final String PEER_SUFFIX = "-peer";
  private static final List<String> LOOPBACK = List.of("localhost", "127.0.0.1", "::1");
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][\\w.@+-]*");

  /** A file lock excludes other processes, but not other threads. */
  private static final Object THREAD_LOCK = new Object();

  private final Path directory;
  private final AuthorityFiles clients;
  private final AuthorityFiles peers;

  /** The state of a certificate. */
  public enum Status {
    VALID,
    /** Valid, but issued by a CA that a rotation has replaced. */
    OLD_CA,
    NOT_YET_VALID,
    EXPIRED,
    REVOKED,
    /** Issued by a CA that is in neither bundle. */
    UNKNOWN_CA
  }

  /** A certificate in the directory. */
  public record Entry(Path file, X509Certificate certificate, Status status) {}

  private interface Change<T> {
    T run() throws IOException;
  }

  /** Refers to a directory, without reading or creating it. */
  public CertificateDirectory(Path directory) {
    this.directory = directory;
    clients = new AuthorityFiles(directory, "ca");
    peers = new AuthorityFiles(directory, "peer-ca");
  }

  /** Returns the CA bundle for {@code tls.ca} and for clients. */
  public Path authority() {
    return clients.bundle();
  }

  /** Returns the CRL file for {@code tls.crl}. */
  public Path revocations() {
    return clients.revocations();
  }

  /** Returns the CA bundle for {@code peer.tls-ca}. */
  public Path peerAuthority() {
    return peers.bundle();
  }

  /** Returns the CRL file for {@code peer.tls-crl}. */
  public Path peerRevocations() {
    return peers.revocations();
  }

  /** Returns the files of a client, or of a node's client ports. */
  public Credential.Paths credential(String name) {
    return new Credential.Paths(directory.resolve(name + ".crt"), directory.resolve(name + ".key"));
  }

  /** Returns the files with which a node authenticates to its peers. */
  public Credential.Paths peerCredential(String name) {
    return credential(name + PEER_SUFFIX);
  }

  /** Returns whether both CAs exist. */
  public boolean isInitialized() {
    return Files.exists(authority()) && Files.exists(peerAuthority());
  }

  /** Creates the directory and both CAs with empty CRLs. Never replaces a CA. */
  public void init(Duration validity) throws IOException {
    if (!Files.isDirectory(directory)) {
      if (Files.exists(directory)) {
        throw new IOException(directory + " is not a directory");
      }
      DurableFiles.createPublicDirectories(directory);
    }
    locked(() -> {
      for (AuthorityFiles files : List.of(clients, peers)) {
        checkAbsent(files.bundle(), files.key(), files.revocations());
      }
      clients.add("client", validity);
      peers.add("peer", validity);
      return directory;
    });
  }

  /**
   * Issues a node's two certificates. Both are valid for the hosts and for loopback, and for both
   * sides of a connection, because nodes also call each other's client ports.
   *
   * @param replace whether existing files of that name may be overwritten
   */
  public void issueNode(String name, List<String> hosts, Duration validity, boolean replace)
      throws IOException {
    checkName(name);
    String[] all = Stream.concat(hosts.stream(), LOOPBACK.stream()).toArray(String[]::new);
    CertificateRequest request = CertificateRequest.node(name, all).validFor(validity);
    change(() -> {
      if (!replace) {
        checkAbsent(credential(name));
        checkAbsent(peerCredential(name));
      }
      Credential forClients = issue(clients, request);
      Credential forPeers = issue(peers, request);
      store(forClients, credential(name));
      return store(forPeers, peerCredential(name));
    });
  }

  /**
   * Issues a client certificate whose common name is the given name.
   *
   * @param replace whether existing files of that name may be overwritten
   */
  public Credential.Paths issueClient(String name, Duration validity, boolean replace)
      throws IOException {
    checkName(name);
    CertificateRequest request = CertificateRequest.client(name).validFor(validity);
    return change(() -> {
      Checks.argument(
          !Files.exists(peerCredential(name).certificate()),
          "'" + name + "' is the name of a node; choose another name for the client");
      if (!replace) {
        checkAbsent(credential(name));
      }
      return store(issue(clients, request), credential(name));
    });
  }

  /** Returns the names of the nodes and clients that are not revoked, in alphabetical order. */
  public List<String> names() throws IOException {
    return entries().stream()
        .filter(entry -> entry.status() != Status.REVOKED)
        .flatMap(entry -> ownName(entry).stream())
        .distinct()
        .toList();
  }

  /** Replaces the keys and certificates of a node or client, and keeps its hosts. */
  public void renew(String name, Duration validity) throws IOException {
    checkName(name);
    checkInitialized();
    X509Certificate old = PemFile.certificates(credential(name).certificate()).getFirst();
    List<String> hosts = CertificateNames.hosts(old);
    if (hosts.isEmpty()) {
      issueClient(name, validity, true);
    } else {
      issueNode(name, hosts, validity, true);
    }
  }

  /**
   * Revokes every certificate that was issued for a name, including those that were replaced.
   *
   * @return the certificates, or an empty list if no trusted CA has issued one for that name
   */
  public List<X509Certificate> revoke(String name) throws IOException {
    return revoke(each -> CertificateNames.commonName(each).equals(Optional.of(name)));
  }

  /** Revokes the certificate with a serial number. See {@link #revoke(String)}. */
  public List<X509Certificate> revoke(BigInteger serial) throws IOException {
    return revoke(each -> each.getSerialNumber().equals(serial));
  }

  private List<X509Certificate> revoke(Predicate<X509Certificate> selected) throws IOException {
    return change(() -> {
      Set<X509Certificate> known = new LinkedHashSet<>();
      for (Path folder : List.of(directory, directory.resolve("issued"))) {
        for (Path file : certificateFiles(folder)) {
          known.add(PemFile.certificates(file).getFirst());
        }
      }
      List<X509Certificate> matches =
          known.stream().filter(each -> each.getBasicConstraints() < 0).filter(selected).toList();
      return Stream.concat(clients.revoke(matches).stream(), peers.revoke(matches).stream())
          .toList();
    });
  }

  /** Adds a new CA to each bundle. The new CAs issue all further certificates. */
  public void startRotation(Duration validity) throws IOException {
    change(() -> {
      peers.issuing(); // Fails before anything has changed if the key is missing.
      clients.add("client", validity);
      peers.add("peer", validity);
      return directory;
    });
  }

  /** Returns whether a bundle still contains a CA that a rotation has replaced. */
  public boolean isRotating() throws IOException {
    checkInitialized();
    return !clients.replaced().isEmpty() || !peers.replaced().isEmpty();
  }

  /**
   * Removes the replaced CAs from the bundles and deletes their keys. Certificates with the status
   * {@link Status#OLD_CA} stop working.
   */
  public void finishRotation() throws IOException {
    change(() -> {
      clients.dropPrevious();
      peers.dropPrevious();
      return directory;
    });
  }

  /** Returns the CAs and the current certificates, ordered by file name. */
  public List<Entry> entries() throws IOException {
    checkInitialized();
    List<X509Certificate> trusted = new ArrayList<>(clients.trusted());
    trusted.addAll(peers.trusted());
    List<X509Certificate> replaced = new ArrayList<>(clients.replaced());
    replaced.addAll(peers.replaced());
    List<X509CRL> lists = clients.lists();
    lists.addAll(peers.lists());
    List<Entry> entries = new ArrayList<>();
    for (Path file : certificateFiles(directory)) {
      List<X509Certificate> all = PemFile.certificates(file);
      boolean isBundle = file.equals(authority()) || file.equals(peerAuthority());
      for (X509Certificate certificate : isBundle ? all : all.subList(0, 1)) {
        entries.add(new Entry(file, certificate, status(certificate, trusted, replaced, lists)));
      }
    }
    return entries;
  }

  private static Status status(
      X509Certificate certificate,
      List<X509Certificate> trusted,
      List<X509Certificate> replaced,
      List<X509CRL> lists) {
    Predicate<X509Certificate> vouches =
        each -> each.equals(certificate) || Issuers.hasSigned(each, certificate);
    if (lists.stream().anyMatch(list -> list.isRevoked(certificate))) {
      return Status.REVOKED;
    }
    if (trusted.stream().noneMatch(vouches)) {
      return Status.UNKNOWN_CA;
    }
    Status period = validity(certificate);
    return period == Status.VALID && replaced.stream().anyMatch(vouches) ? Status.OLD_CA : period;
  }

  /** Returns the status of a certificate according to its validity period alone. */
  public static Status validity(X509Certificate certificate) {
    Instant now = Instant.now();
    if (now.isBefore(certificate.getNotBefore().toInstant())) {
      return Status.NOT_YET_VALID;
    }
    return now.isAfter(certificate.getNotAfter().toInstant()) ? Status.EXPIRED : Status.VALID;
  }

  /**
   * Returns the node or client to which an entry belongs. A certificate of an unknown CA belongs to
   * none: it may have been revoked in a CRL that was removed together with its CA.
   */
  private Optional<String> ownName(Entry entry) {
    return CertificateNames.commonName(entry.certificate())
        .filter(name -> entry.status() != Status.UNKNOWN_CA && NAME.matcher(name).matches())
        .filter(name ->
            entry.file().equals(credential(name).certificate())
                || entry.file().equals(peerCredential(name).certificate()));
  }

  /** A certificate that outlasts its CA would stop working before its stated expiry. */
  private static Credential issue(AuthorityFiles files, CertificateRequest request)
      throws IOException {
    CertificateAuthority authority = files.issuing();
    if (authority.expiry().isBefore(Instant.now())) {
      throw new IOException(
          "the CA in %s expired at %s; add a new CA with: trimaran cert rotate-ca"
              .formatted(files.bundle(), authority.expiry()));
    }
    Instant end = Collections.min(List.of(request.notAfter(), authority.expiry()));
    return authority.issue(request.valid(request.notBefore(), end));
  }

  private Credential.Paths store(Credential credential, Credential.Paths paths) throws IOException {
    String serial = AuthorityFiles.serial(credential.certificate());
    PemWriter.writeCertificates(
        directory.resolve("issued").resolve(serial + ".crt"), List.of(credential.certificate()));
    return credential.write(paths.certificate(), paths.key());
  }

  private static List<Path> certificateFiles(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.getFileName().toString().matches("[^.].*\\.crt"))
          .sorted()
          .toList();
    }
  }

  private static void checkName(String name) {
    Checks.argument(
        NAME.matcher(name).matches(),
        "'" + name + "' cannot be a certificate's name; use letters, digits and _ . @ + -");
    String lower = name.toLowerCase(Locale.ROOT);
    Checks.argument(
        !lower.equals("ca") && !lower.equals("peer-ca") && !lower.endsWith(PEER_SUFFIX),
        "the names ca, peer-ca and *-peer are reserved for other files; choose another name");
  }

  private static void checkAbsent(Credential.Paths paths) throws FileAlreadyExistsException {
    checkAbsent(paths.key(), paths.certificate());
  }

  private static void checkAbsent(Path... files) throws FileAlreadyExistsException {
    for (Path file : files) {
      if (Files.exists(file)) {
        throw new FileAlreadyExistsException(file.toString());
      }
    }
  }

  private void checkInitialized() throws IOException {
    if (!isInitialized()) {
      throw new FileNotFoundException(
          "there is no CA in %s: %s is missing"
              .formatted(directory, Files.exists(authority()) ? "peer-ca.crt" : "ca.crt"));
    }
  }

  private <T> T change(Change<T> change) throws IOException {
    checkInitialized();
    return locked(change);
  }

  /** Without the lock, one of two concurrent revocations would be missing from the CRL. */
  private <T> T locked(Change<T> change) throws IOException {
    synchronized (THREAD_LOCK) {
      try (FileChannel channel =
              FileChannel.open(
                  directory.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
          FileLock _ = channel.lock()) {
        return change.run();
      }
    }
  }
}
