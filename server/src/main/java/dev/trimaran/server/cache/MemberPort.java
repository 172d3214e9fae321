package dev.trimaran.server.cache;

import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.host.RaftHost;
import dev.trimaran.server.http.HttpGuard;
import dev.trimaran.server.http.HttpRoutes;
import dev.trimaran.server.member.MemberAccess;
import dev.trimaran.server.port.ClientLoops;
import dev.trimaran.server.port.Ports;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;

/** Serves the member service on a node that runs only the cache, and so has no other gRPC port. */
public final class MemberPort implements AutoCloseable {

  private static final int MAX_MESSAGE_BYTES = 64 << 10;
  private static final int MAX_CALLS = 100;

  private final Ports ports;
  private final Future<Void> listStopped;

  private MemberPort(Ports ports, Future<Void> listStopped) {
    this.listStopped = listStopped;
    this.ports = ports;
  }

  /**
   * Listens on the addresses of {@code client.listen}.
   *
   * @throws IOException if a TCP port cannot be bound; the message suggests a remedy
   */
  public static MemberPort open(RaftHost host, ServerConfig config) throws IOException {
    List<Ports.Address> addresses = Ports.Address.ofClients(config, host.tls());
    return new MemberPort(
        Ports.open(
            ClientLoops.start(),
            new Ports.PortOptions(
                host.memory(),
                "--listen-client",
                addresses,
                Optional.empty(),
                false,
                MAX_MESSAGE_BYTES,
                MAX_CALLS,
                Optional.empty()),
            List.of(host.memberService().on(MemberAccess.Port.CACHE).bindService()),
            new HttpRoutes(Map.of(), HttpGuard.OPEN)),
        host.members().stopped());
  }

  @Override
  public void close() {
    ports.drain();
    ports.awaitCalls(List.of(), listStopped);
    ports.close();
  }
}
