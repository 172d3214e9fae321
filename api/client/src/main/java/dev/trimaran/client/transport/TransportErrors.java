package dev.trimaran.client.transport;

import dev.trimaran.base.codec.Address;
import dev.trimaran.base.tls.ClientTls;
import dev.trimaran.base.tls.TlsProblem;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.Phrase;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Unreachable;
import dev.trimaran.raft.client.KvException;
import io.grpc.Status;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** Diagnoses TLS and protocol mismatches between client and server, which a retry cannot fix. */
public final class TransportErrors {

  private static final int PROBE_TIMEOUT_MS = 1000;

  private TransportErrors() {}

  /**
   * Returns the error for a failed connection, or empty if the failure is not related to TLS. If a
   * server has closed a clear-text connection, this method connects again to find out whether the
   * server expects TLS. Call it only for a request that certainly had no effect.
   */
  public static Optional<TrimaranException> of(
      List<String> addresses, Credentials credentials, Throwable failure) {
    if (credentials.usesTls()) {
      String endpoints = String.join(", ", addresses);
      return ofHandshake(endpoints, credentials, failure)
          .or(() -> ofReset(endpoints, credentials, failure));
    }
    boolean isTimeout =
        root(failure) instanceof SocketTimeoutException
            || failure instanceof KvException call && call.code() == Status.Code.DEADLINE_EXCEEDED;
    if (isTimeout || !isHangUp(failure)) {
      return Optional.empty();
    }
    return addresses.stream()
        .filter(TransportErrors::acceptsTls)
        .findFirst()
        .map(TransportErrors::tlsRequired);
  }

  /**
   * With TLS 1.3, a server rejects a client after the client has completed its handshake. If the
   * server then resets the connection, as Redis does, the client cannot read the reason.
   */
  private static Optional<TrimaranException> ofReset(
      String endpoints, Credentials credentials, Throwable failure) {
    boolean isReset =
        root(failure) instanceof SocketException e
            && String.valueOf(e.getMessage()).matches("(Broken pipe|Connection reset).*");
    return isReset && !credentials.hasCertificate()
        ? error(
            Unreachable.Reason.CLIENT_CERTIFICATE,
            endpoints + " closed the TLS connection, and may require a client certificate",
            Phrase.ADD_CERTIFICATE + ", or check the server's log",
            Phrase.ADD_CERTIFICATE)
        : Optional.empty();
  }

  /** Returns the error for a clear-text connection to a port that requires TLS. */
  public static TrimaranException tlsRequired(String address) {
    return new Unreachable(
            Unreachable.Reason.TLS_REQUIRED,
            address + " uses TLS, but the connection was made in clear text",
            "")
        .withHint(Phrase.ENABLE_TLS);
  }

  /** Like {@link #of}, but only explains a failed TLS handshake, and makes no connection. */
  static Optional<TrimaranException> ofHandshake(
      String endpoints, Credentials credentials, Throwable failure) {
    boolean isHandshake =
        hasCause(failure, SSLException.class)
            || String.valueOf(failure.getMessage()).contains("TLS negotiation");
    if (!credentials.usesTls() || !isHandshake) {
      return Optional.empty();
    }
    TlsProblem problem = ClientConfigs.tls(credentials).explainAsClient(failure);
    if (hasCause(failure, CertificateException.class)) {
      return serverCertificateError("the certificate of " + endpoints, problem);
    }
    String failed = "the TLS connection to " + endpoints + " failed: " + problem.message();
    // Some servers, such as etcd 3.4, report a missing certificate as a bad one.
    boolean isMissing = problem.kind() == TlsProblem.Kind.REJECTED && !credentials.hasCertificate();
    return switch (isMissing ? TlsProblem.Kind.NO_CERTIFICATE : problem.kind()) {
      case CLEAR_TEXT ->
          error(
              Unreachable.Reason.NO_TLS,
              endpoints + " does not use TLS",
              "omit the TLS options, and give the address as HOST:PORT without a scheme");
      case NO_CERTIFICATE ->
          error(
              Unreachable.Reason.CLIENT_CERTIFICATE,
              endpoints + " requires a client certificate",
              Phrase.ADD_CERTIFICATE + "; trimaran cert client issues a certificate",
              Phrase.ADD_CERTIFICATE);
      case EXPIRED, NOT_YET_VALID, UNKNOWN_CA, MISSING_USAGE, REVOKED, REJECTED ->
          error(
              Unreachable.Reason.CLIENT_CERTIFICATE,
              failed,
              Phrase.REPLACE_CERTIFICATE.toString(),
              Phrase.REPLACE_CERTIFICATE);
      case CLOSED ->
          error(
              Unreachable.Reason.TLS,
              failed,
              "check the port, and omit the TLS options if it uses clear text");
      default -> error(Unreachable.Reason.TLS, failed, "check the node's log");
    };
  }

  private static Optional<TrimaranException> serverCertificateError(
      String subject, TlsProblem problem) {
    // The hint replaces the problem's own advice.
    String cause = ": " + problem.message().split("; ", 2)[0];
    return switch (problem.kind()) {
      case UNKNOWN_CA ->
          error(
              Unreachable.Reason.UNTRUSTED,
              subject + " is not signed by a trusted authority" + cause,
              Phrase.TRUST_SERVER.toString(),
              Phrase.TRUST_SERVER);
      case EXPIRED, NOT_YET_VALID ->
          error(
              Unreachable.Reason.EXPIRED,
              subject + " is outside its validity period" + cause,
              "check the clocks, or replace the nodes' certificate files");
      case WRONG_HOST ->
          error(
              Unreachable.Reason.OTHER_CERTIFICATE,
              subject + " is not valid for this address" + cause,
              "connect to an address listed in the certificate, or use a certificate that lists"
                  + " this address");
      case REVOKED ->
          error(
              Unreachable.Reason.REVOKED,
              subject + " is revoked" + cause,
              "replace the nodes' certificate files");
      default ->
          error(
              Unreachable.Reason.TLS,
              subject + " is not acceptable" + cause,
              "replace the nodes' certificate files");
    };
  }

  /**
   * Starts a TLS handshake without credentials, and returns whether the server takes part in it.
   */
  public static boolean acceptsTls(String address) {
    Address node = Address.parse(address);
    SSLSocketFactory tls =
        ClientConfigs.sslContext(Credentials.NONE.withTls(ClientTls.DEFAULT)).getSocketFactory();
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(new InetSocketAddress(node.host(), node.port()), PROBE_TIMEOUT_MS);
      socket.setSoTimeout(PROBE_TIMEOUT_MS);
      ((SSLSocket) tls.createSocket(socket, node.host(), node.port(), true)).startHandshake();
      return true;
    } catch (IOException e) {
      return hasCause(e, CertificateException.class);
    }
  }

  /** Returns whether a TLS handshake failed only because the connection was closed. */
  static boolean wasClosed(Credentials credentials, Throwable failure) {
    return ClientConfigs.tls(credentials).explainAsClient(failure).kind() == TlsProblem.Kind.CLOSED;
  }

  private static boolean hasCause(Throwable failure, Class<? extends Throwable> type) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(type::isInstance);
  }

  /**
   * Returns whether the server accepted the connection and then closed it. A TLS server does this
   * when a client connects in plaintext.
   */
  public static boolean isHangUp(Throwable failure) {
    Throwable root = root(failure);
    return !(root instanceof ConnectException || root instanceof UnknownHostException);
  }

  /**
   * Returns whether a gRPC call reached a server that does not support HTTP/2 or the requested
   * service.
   */
  public static boolean isOtherProtocol(Throwable failure) {
    String text = String.valueOf(root(failure).getMessage());
    return text.contains("frame was not SETTINGS")
        || text.contains("Method not found: ")
        || text.contains("unknown service ");
  }

  /** Returns the root cause of a failure. */
  public static Throwable root(Throwable failure) {
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return root;
  }

  private static Optional<TrimaranException> error(
      Unreachable.Reason reason, String message, String hint, Phrase... phrases) {
    return Optional.of(Failures.mentioning(new Unreachable(reason, message, hint), phrases));
  }
}
