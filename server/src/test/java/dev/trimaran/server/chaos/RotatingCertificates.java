package dev.trimaran.server.chaos;

import dev.trimaran.base.tls.Tls;
import dev.trimaran.chaos.process.cluster.Connector;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.pki.Credential;
import dev.trimaran.pki.PemWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/** The TLS files of a cluster's nodes, and the credentials with which a test connects to them. */
final class RotatingCertificates {

  /** The CA of the peer ports, and the CA of the client ports and their clients. */
  record Authorities(CertificateAuthority nodes, CertificateAuthority clients) {

    static Authorities create(String name) {
      return new Authorities(
          CertificateAuthority.create(name + " nodes"),
          CertificateAuthority.create(name + " clients"));
    }
  }

  private static final String HOST = "127.0.0.1";

  private final Path directory;

  RotatingCertificates(Path directory) throws IOException {
    this.directory = Files.createDirectories(directory);
  }

  List<String> flags(String node, String mode) {
    return List.of(
        "--tls-mode=" + mode,
        "--tls-ca=" + directory.resolve("clients-ca.crt"),
        "--tls-cert=" + directory.resolve(node + ".crt"),
        "--tls-key=" + directory.resolve(node + ".key"),
        "--peer-tls-mode=" + mode,
        "--peer-tls-ca=" + directory.resolve("nodes-ca.crt"),
        "--peer-tls-cert=" + directory.resolve(node + "-peer.crt"),
        "--peer-tls-key=" + directory.resolve(node + "-peer.key"));
  }

  /** Replaces the CA bundles of all nodes. */
  void trust(List<Authorities> trusted) throws IOException {
    bundle(directory.resolve("nodes-ca.crt"), trusted, Authorities::nodes);
    bundle(directory.resolve("clients-ca.crt"), trusted, Authorities::clients);
  }

  /** Replaces both certificates of a node. */
  void issue(String node, Authorities issuer) throws IOException {
    issuer.clients().issue(CertificateRequest.server(node, HOST)).write(directory, node);
    issuer.nodes().issue(CertificateRequest.node(node, HOST)).write(directory, node + "-peer");
  }

  /** Truncates both certificates of a node, as an interrupted copy would. */
  void damage(String node) throws IOException {
    for (String name : List.of(node + ".crt", node + "-peer.crt")) {
      String text = Files.readString(directory.resolve(name));
      Files.writeString(directory.resolve(name), text.substring(0, text.length() / 2));
    }
  }

  /** Returns the connector of a client with a new certificate. */
  Connector client(Authorities issuer, List<Authorities> trusted) throws IOException {
    Path own = Files.createTempDirectory(directory, "client");
    Credential.Paths files = issuer.clients().issue(CertificateRequest.client("c")).write(own, "c");
    Path bundle = bundle(own.resolve("ca.crt"), trusted, Authorities::clients);
    return Connector.withTls(bundle, files.certificate(), files.key());
  }

  /** Returns the TLS configuration of a node with a new certificate. */
  Tls peer(Authorities issuer, List<Authorities> trusted) throws IOException {
    Path own = Files.createTempDirectory(directory, "peer");
    Credential.Paths files =
        issuer.nodes().issue(CertificateRequest.node("p", HOST)).write(own, "p");
    return files.tls().trust(bundle(own.resolve("ca.crt"), trusted, Authorities::nodes)).load();
  }

  private static Path bundle(
      Path file, List<Authorities> trusted, Function<Authorities, CertificateAuthority> kind)
      throws IOException {
    return PemWriter.writeCertificates(
        file, trusted.stream().map(kind).map(CertificateAuthority::certificate).toList());
  }
}
