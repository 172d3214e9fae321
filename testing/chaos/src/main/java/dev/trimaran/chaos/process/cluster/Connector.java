package dev.trimaran.chaos.process.cluster;

import dev.trimaran.base.net.DnsChannels;
import dev.trimaran.base.net.HttpRequests;
import dev.trimaran.base.tls.ClientTls;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.chaos.process.resp.RespClient;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvSecurity;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Opens the connections of a test's clients and probes, in clear text or with TLS. */
public final class Connector {

  public static final Connector CLEAR_TEXT = new Connector(null, KvSecurity.none());

  private static final Duration HTTP_TIMEOUT = Duration.ofSeconds(2);

  private final @Nullable Tls tls;
  private final KvSecurity security;

  private Connector(@Nullable Tls tls, KvSecurity security) {
    this.tls = tls;
    this.security = security;
  }

  /** Returns a connector that uses TLS with a client certificate. */
  public static Connector withTls(Path authorities, Path certificate, Path key) throws IOException {
    ClientTls files = ClientTls.DEFAULT.withTrusted(authorities).withCertificate(certificate, key);
    return new Connector(files.load(), KvSecurity.none().withTls(files));
  }

  /** Connects to the key-value store. */
  public KvClient keyValue(KvClientConfig config) {
    return KvClient.connect(config, security);
  }

  /** Connects to one of the cache's ports. */
  public RespClient redis(InetSocketAddress server) throws IOException {
    return new RespClient(server, tls);
  }

  /** Prepares a gRPC channel to a {@code host:port}. */
  public NettyChannelBuilder grpc(String endpoint) {
    return grpc(endpoint, tls);
  }

  /** Prepares a gRPC channel with TLS, or in clear text if {@code tls} is null. */
  public static NettyChannelBuilder grpc(String endpoint, @Nullable Tls tls) {
    ChannelCredentials credentials =
        tls == null
            ? InsecureChannelCredentials.create()
            : TlsChannelCredentials.newBuilder()
                .keyManager(tls.keyManager())
                .trustManager(tls.trustManager())
                .build();
    return DnsChannels.builder(endpoint, credentials);
  }

  /** Prepares an HTTP request to a {@code host:port}, with timeouts of two seconds. */
  public HttpURLConnection http(String endpoint, String path) throws IOException {
    URI url = URI.create((tls == null ? "http://" : "https://") + endpoint + path);
    return HttpRequests.prepare(url, tls == null ? null : tls.context(), HTTP_TIMEOUT);
  }

  /** Returns the status code of an HTTP GET request, or 0 if the server does not respond. */
  public int httpStatus(String endpoint, String path) {
    try {
      HttpURLConnection connection = http(endpoint, path);
      try {
        return connection.getResponseCode();
      } finally {
        connection.disconnect();
      }
    } catch (IOException e) {
      return 0;
    }
  }
}
