package dev.trimaran.apichaos.network;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.trimaran.io.loopback.FreePorts;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/**
 * The network between one application and the cluster. It connects only to the given ports on
 * loopback.
 *
 * <p>For the key-value store, this class is the HTTP proxy of the application's JVM, so the nodes
 * keep their addresses. The cache's client uses no proxy. Each cache port is therefore forwarded,
 * and the addresses in the cache's replies are translated, so that the client still finds each
 * primary.
 */
public final class FaultProxy implements AutoCloseable {

  private static final String LOOPBACK = "127.0.0.1";
  private static final int MAX_HEADER_LENGTH = 4_096;
  private static final long POLL_MILLIS = 10;

  private enum State {
    CONNECTED,
    PARTITIONED,
    LOSING_REPLIES
  }

  private final Set<Integer> ports;
  private final List<ServerSocket> listeners = new ArrayList<>();

  /** The forwarded address of each cache address. Both have the same length. */
  private final Map<String, String> forwarded = new ConcurrentSkipListMap<>();

  private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
  private final Set<Socket> silenced = ConcurrentHashMap.newKeySet();
  private final Set<Integer> usedPorts = ConcurrentHashMap.newKeySet();
  private final AtomicInteger lostReplies = new AtomicInteger();
  private volatile State state = State.CONNECTED;

  public FaultProxy(Set<Integer> storePorts, Set<Integer> cachePorts) throws IOException {
    this.ports = Set.copyOf(storePorts);
    listen(OptionalInt.empty());
    for (int port : cachePorts) {
      forwarded.put(LOOPBACK + ":" + port, LOOPBACK + ":" + listen(OptionalInt.of(port)));
    }
  }

  private int listen(OptionalInt fixedPort) throws IOException {
    var listener = new ServerSocket(FreePorts.pick(), 0, InetAddress.getByName(LOOPBACK));
    listeners.add(listener);
    spawn(() -> accept(listener, fixedPort));
    return listener.getLocalPort();
  }

  /** Returns the port of the HTTP proxy. */
  public int port() {
    return listeners.getFirst().getLocalPort();
  }

  /** Returns the addresses that the application must use for the cache, separated by commas. */
  public String cacheAddresses() {
    return String.join(",", forwarded.values());
  }

  /** Returns a new address that leads to one of the store ports, as a load balancer does. */
  public String forward(int storePort) throws IOException {
    return LOOPBACK + ":" + listen(OptionalInt.of(storePort));
  }

  /** Discards all further data of the open connections. New connections work. */
  public void silenceConnections() {
    silenced.addAll(clients);
  }

  /** Delays all traffic until {@link #heal}. As with TCP, old requests then arrive late. */
  public void partition() {
    state = State.PARTITIONED;
  }

  /** Delivers requests but no replies. {@link #heal} closes the connections that lost a reply. */
  public void loseReplies() {
    state = State.LOSING_REPLIES;
  }

  public void heal() {
    state = State.CONNECTED;
  }

  /** Returns the number of connections that have lost at least one reply. */
  public int lostReplies() {
    return lostReplies.get();
  }

  public boolean hasConnectedTo(int port) {
    return usedPorts.contains(port);
  }

  private static void spawn(Runnable task) {
    Thread.ofPlatform().daemon().name("fault-proxy").start(task);
  }

  private void accept(ServerSocket listener, OptionalInt fixedPort) {
    try {
      while (true) {
        Socket client = listener.accept();
        clients.add(client);
        spawn(() -> serve(client, fixedPort));
      }
    } catch (IOException e) {
      // The proxy was closed.
    }
  }

  private void serve(Socket client, OptionalInt fixedPort) {
    try (client;
        var server = new Socket(Proxy.NO_PROXY)) {
      int port =
          fixedPort.isPresent()
              ? fixedPort.getAsInt()
              : httpPort(new DataInputStream(client.getInputStream()));
      if (fixedPort.isPresent() || ports.contains(port)) {
        waitDuring(State.PARTITIONED);
        server.connect(new InetSocketAddress(LOOPBACK, port));
        usedPorts.add(port);
        if (fixedPort.isEmpty()) {
          client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(ISO_8859_1));
        }
        spawn(() -> copy(client, server, false));
        copy(server, client, true);
      }
    } catch (IOException | InterruptedException e) {
      // The node is down or the application is gone. Closing the socket reports the failure.
    } finally {
      clients.remove(client);
      silenced.remove(client);
    }
  }

  private static int httpPort(DataInputStream input) throws IOException {
    var header = new StringBuilder();
    while (header.indexOf("\r\n\r\n") < 0 && header.length() < MAX_HEADER_LENGTH) {
      header.append((char) input.readUnsignedByte());
    }
    var port = Pattern.compile(":(\\d{1,5}) HTTP/").matcher(header);
    return port.find() ? Integer.parseInt(port.group(1)) : 0;
  }

  private void copy(Socket from, Socket to, boolean isReply) {
    byte[] buffer = new byte[16_384];
    boolean translates = isReply && !ports.contains(from.getPort());
    var pending = new StringBuilder();
    try (to) {
      to.setTcpNoDelay(true);
      while (true) {
        int length = from.getInputStream().read(buffer);
        waitDuring(State.PARTITIONED);
        if (length < 0) {
          return;
        }
        if (silenced.contains(isReply ? to : from)) {
          continue;
        }
        if (isReply && state == State.LOSING_REPLIES) {
          lostReplies.incrementAndGet();
          waitDuring(State.LOSING_REPLIES);
          return;
        }
        if (translates) {
          pending.append(new String(buffer, 0, length, ISO_8859_1));
          to.getOutputStream().write(translateLines(pending));
        } else {
          to.getOutputStream().write(buffer, 0, length);
        }
      }
    } catch (IOException | InterruptedException e) {
      // One side has closed the connection, and the other side is now closed too.
    }
  }

  /** Removes and translates the complete lines. Every reply of the cache ends with a line break. */
  private byte[] translateLines(StringBuilder pending) {
    String lines = pending.substring(0, pending.lastIndexOf("\n") + 1);
    pending.delete(0, lines.length());
    for (var address : forwarded.entrySet()) {
      lines = lines.replace(address.getKey(), address.getValue());
    }
    return lines.getBytes(ISO_8859_1);
  }

  private void waitDuring(State fault) throws InterruptedException {
    while (state == fault) {
      Thread.sleep(POLL_MILLIS);
    }
  }

  @Override
  public void close() {
    heal();
    try {
      for (ServerSocket listener : listeners) {
        listener.close();
      }
      for (Socket client : clients) {
        client.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
