package dev.trimaran.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.trimaran.base.file.PemFile;
import dev.trimaran.cli.ProcessCluster.Port;
import dev.trimaran.pki.Credential;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509KeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Connects to one port with the JDK's own TLS client, which shares no code with the server's.
 *
 * @param authority the CA of the port's certificate
 */
record PortProbe(Port port, String address, Path authority) {

  private static final int TIMEOUT_MS = 20_000;
  private static final int MAX_ATTEMPTS = 20;
  private static final int MAX_REPLY_BYTES = 4_096;

  static PortProbe of(ProcessCluster cluster, Port port) {
    var certificates = cluster.certificates();
    Path authority =
        port.isBetweenNodes() ? certificates.peerAuthority() : certificates.authority();
    return new PortProbe(port, cluster.address(port), authority);
  }

  /** Returns whether a TLS 1.2 handshake succeeds, which includes the check of the client. */
  boolean accepts(@Nullable Credential credential) throws IOException, GeneralSecurityException {
    try (Socket plain = connect();
        SSLSocket socket = wrap(plain, credential, "TLSv1.2")) {
      try {
        socket.startHandshake();
        return true;
      } catch (SSLException | SocketException _) {
        return false;
      }
    }
  }

  /** Returns the error with which TLS 1.3 fails. A client sees its rejection on the first read. */
  String rejection(@Nullable Credential credential) throws IOException, GeneralSecurityException {
    // The alert is lost if the server closes the connection while this side is still writing.
    String error = attempt(credential);
    for (int i = 1; i < MAX_ATTEMPTS && error.matches("Broken pipe|Connection reset.*"); i++) {
      error = attempt(credential);
    }
    return error;
  }

  private String attempt(@Nullable Credential credential)
      throws IOException, GeneralSecurityException {
    try (Socket plain = connect();
        SSLSocket socket = wrap(plain, credential, "TLSv1.3")) {
      try {
        socket.startHandshake();
        return "no error; read " + socket.getInputStream().read();
      } catch (IOException e) {
        return String.valueOf(e.getMessage());
      }
    }
  }

  /** Sends a request without TLS, and returns what the server sends before it disconnects. */
  String replyInClearText() throws IOException {
    boolean isCache = port == Port.CACHE || port == Port.CACHE_CLUSTER;
    String request = isCache ? "PING\r\n" : "GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n";
    try (Socket socket = connect()) {
      try {
        socket.getOutputStream().write(request.getBytes(ISO_8859_1));
        return new String(socket.getInputStream().readNBytes(MAX_REPLY_BYTES), ISO_8859_1);
      } catch (SocketException _) {
        return ""; // The server has reset the connection.
      }
    }
  }

  private Socket connect() throws IOException {
    URI uri = URI.create("tcp://" + address);
    Socket socket = new Socket(uri.getHost(), uri.getPort());
    socket.setSoTimeout(TIMEOUT_MS);
    if (port == Port.CACHE_BUS) {
      // On the cluster bus, the server sends a challenge before the TLS handshake starts.
      var input = new DataInputStream(socket.getInputStream());
      input.skipNBytes(input.readInt());
    }
    return socket;
  }

  private SSLSocket wrap(Socket plain, @Nullable Credential credential, String protocol)
      throws IOException, GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    KeyManager[] keys =
        credential == null ? new KeyManager[0] : new KeyManager[] {new Presenter(credential)};
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry("ca", PemFile.certificates(authority).getFirst());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    context.init(keys, trust.getTrustManagers(), null);
    var socket =
        (SSLSocket)
            context.getSocketFactory().createSocket(plain, "127.0.0.1", plain.getPort(), true);
    socket.setEnabledProtocols(new String[] {protocol});
    return socket;
  }

  /** Presents a certificate even if the server does not list its CA, unlike the JDK's default. */
  private record Presenter(Credential credential) implements X509KeyManager {

    private static final String ALIAS = "client";

    @Override
    public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
      return ALIAS;
    }

    @Override
    public String[] getClientAliases(String type, Principal[] issuers) {
      return new String[] {ALIAS};
    }

    @Override
    public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
      return ALIAS;
    }

    @Override
    public String[] getServerAliases(String type, Principal[] issuers) {
      return new String[] {ALIAS};
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
      return credential.chain().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
      return credential.key();
    }
  }
}
