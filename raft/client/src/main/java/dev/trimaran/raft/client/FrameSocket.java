package dev.trimaran.raft.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.codec.Address;
import dev.trimaran.base.net.OutboundProxies;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.raft.client.frame.Frames;
import io.grpc.Status;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * One socket that carries {@link Frames}. It has a reading and a writing thread, so a caller never
 * blocks, and a caller's interrupt cannot close it. No callback runs under its monitor. This class
 * is thread-safe.
 */
final class FrameSocket {
  private static final int CONNECT_TIMEOUT_MS = 5_000;

  /** After this much silence, the node gets a ping, and as long again to answer. */
  private static final int PING_MS = 10_000;

  enum State {
    CONNECTING,
    OPEN,
    /** Takes no more calls, and closes when the last has ended. */
    DRAINING,
    CLOSED,
    /** Something has accepted the connection, but not the greeting. */
    UNSUPPORTED
  }

  private final String address;
  private final String host;
  private final int port;
  private final Optional<Tls> tls;
  private final Consumer<PlainCall<?>> fallback;
  private final Runnable onInput;
  private final Thread writer;
  private volatile State state = State.CONNECTING;
  private volatile Socket socket = new Socket(Proxy.NO_PROXY);
  private OutputStream out = OutputStream.nullOutputStream();

  private final Map<Integer, PlainCall<?>> unsent = new LinkedHashMap<>();
  private final Map<Integer, PlainCall<?>> sent = new HashMap<>();
  private final List<byte[]> signals = new ArrayList<>();
  private int lastId;

  /** If the node does not support frames, the waiting calls go to {@code fallback}. */
  FrameSocket(
      String address, Optional<Tls> tls, Consumer<PlainCall<?>> fallback, Runnable onInput) {
    this.address = address;
    Address node = Address.parse(address);
    this.host = node.host();
    this.port = node.port();
    this.tls = tls;
    this.fallback = fallback;
    this.onInput = onInput;
    this.writer = thread("trimaran-kv-writer").unstarted(this::write);
  }

  private static Thread.Builder thread(String name) {
    return Thread.ofPlatform().daemon().inheritInheritableThreadLocals(false).name(name);
  }

  void start() {
    thread("trimaran-kv-reader").start(this::run);
  }

  State state() {
    return state;
  }

  @Nullable String connectionId() {
    return state == State.OPEN ? Frames.connectionId(socket.getLocalSocketAddress()) : null;
  }

  /** Returns false if this socket takes no more calls. */
  boolean offer(PlainCall<?> call) {
    int id;
    synchronized (this) {
      if (state != State.OPEN && state != State.CONNECTING) {
        return false;
      }
      do {
        id = ++lastId;
      } while (sent.containsKey(id));
      unsent.put(id, call);
    }
    LockSupport.unpark(writer);
    int own = id;
    var _ = call.canceled.thenRun(() -> cancel(own));
    return true;
  }

  private synchronized void cancel(int id) {
    if (unsent.remove(id) == null && sent.remove(id) != null) {
      signals.add(Frames.empty(Frames.CANCEL, id));
    }
    LockSupport.unpark(writer);
  }

  private void run() {
    try {
      InputStream in = connect();
      if (in == null) {
        end(State.UNSUPPORTED).forEach(fallback);
      } else {
        onInput.run();
        writer.start();
        read(new DataInputStream(in));
      }
    } catch (IOException | RuntimeException | Error e) {
      fail(e);
    }
  }

  /** Returns null if the greeting fails. gRPC then explains a failed tunnel or TLS handshake. */
  private @Nullable InputStream connect() throws IOException {
    Proxy proxy = OutboundProxies.select(address);
    if (proxy.type() == Proxy.Type.DIRECT) {
      dial();
    }
    try {
      if (proxy.type() != Proxy.Type.DIRECT) {
        newSocket(proxy)
            .connect(InetSocketAddress.createUnresolved(host, port), CONNECT_TIMEOUT_MS);
      }
      socket.setTcpNoDelay(true);
      socket.setKeepAlive(true);
      socket.setSoTimeout(CONNECT_TIMEOUT_MS);
      tls.ifPresent(Tls::reloadIfDue);
      Socket channel =
          tls.isEmpty()
              ? socket
              : tls.get().context().getSocketFactory().createSocket(socket, host, port, true);
      out = new BufferedOutputStream(channel.getOutputStream());
      out.write(Frames.GREETING.getBytes(UTF_8));
      out.flush();
      var in = new BufferedInputStream(channel.getInputStream());
      if (!new String(in.readNBytes(Frames.ACCEPTED.length()), UTF_8).equals(Frames.ACCEPTED)) {
        return null;
      }
      // An HTTP proxy may pass the answer on, but nothing that follows the client's greeting.
      byte[] ping = Frames.empty(Frames.PING, 0);
      out.write(ping);
      out.flush();
      if (!Arrays.equals(in.readNBytes(ping.length), ping)) {
        return null;
      }
      socket.setSoTimeout(PING_MS);
      synchronized (this) {
        state = state == State.CONNECTING ? State.OPEN : state;
      }
      return in;
    } catch (IOException e) {
      return null;
    }
  }

  private synchronized Socket newSocket(Proxy proxy) throws IOException {
    if (state == State.CLOSED) {
      throw new ConnectException("the client is closed");
    }
    socket = new Socket(proxy);
    return socket;
  }

  private void dial() throws IOException {
    String reason = "";
    for (InetAddress candidate : InetAddress.getAllByName(host)) {
      try {
        newSocket(Proxy.NO_PROXY)
            .connect(new InetSocketAddress(candidate, port), CONNECT_TIMEOUT_MS);
        return;
      } catch (IOException e) {
        socket.close();
        reason = e.getMessage() + ": " + host + ":" + port;
      }
    }
    throw new ConnectException(reason);
  }

  private void read(DataInputStream in) throws IOException {
    var header = ByteBuffer.allocate(Frames.HEADER_BYTES);
    while (true) {
      header.clear().put(0, awaitFrame(in));
      in.readFully(header.array(), 1, Frames.HEADER_BYTES - 1);
      onInput.run();
      byte[] body = readBody(in, header.getInt());
      byte type = header.get();
      int id = header.getInt();
      PlainCall<?> call;
      synchronized (this) {
        call = type == Frames.END ? sent.remove(id) : sent.get(id);
      }
      if (type == Frames.MESSAGE && call != null) {
        call.message(body);
      } else if (type == Frames.END && call != null) {
        call.end(body[0], new String(body, 1, body.length - 1, UTF_8));
      }
      if (type == Frames.GOAWAY || state == State.DRAINING) {
        drain();
      }
    }
  }

  /** Reports each part, so that a large response on a slow link does not count as silence. */
  private byte[] readBody(InputStream in, int length) throws IOException {
    byte[] body = new byte[length];
    int offset = 0;
    while (offset < length) {
      int count = in.read(body, offset, length - offset);
      if (count < 0) {
        throw new EOFException();
      }
      offset += count;
      onInput.run();
    }
    return body;
  }

  private byte awaitFrame(DataInputStream in) throws IOException {
    for (boolean hasPinged = false; ; hasPinged = true) {
      try {
        return in.readByte();
      } catch (SocketTimeoutException e) {
        if (hasPinged) {
          throw e;
        }
        ping();
      }
    }
  }

  synchronized void ping() {
    signals.add(Frames.empty(Frames.PING, 0));
    LockSupport.unpark(writer);
  }

  private void write() {
    List<byte[]> batch = new ArrayList<>();
    try {
      while (takeBatch(batch)) {
        if (batch.isEmpty()) {
          LockSupport.park(this);
        }
        for (byte[] frame : batch) {
          out.write(frame);
        }
        out.flush();
        batch.clear();
      }
      close();
    } catch (IOException | RuntimeException | Error e) {
      fail(e);
    }
  }

  /** Returns false if nothing will be sent or received anymore. */
  private synchronized boolean takeBatch(List<byte[]> batch) {
    for (var entry : unsent.entrySet()) {
      PlainCall<?> call = entry.getValue();
      batch.add(Frames.call(entry.getKey(), call.method, call.token, call.request));
      call.wasSent = true;
    }
    sent.putAll(unsent);
    unsent.clear();
    batch.addAll(signals);
    signals.clear();
    return state == State.OPEN || !sent.isEmpty();
  }

  synchronized void drain() {
    if (state == State.OPEN || state == State.CONNECTING) {
      state = State.DRAINING;
    }
    LockSupport.unpark(writer);
  }

  void close() {
    fail(new EOFException());
  }

  private void fail(Throwable cause) {
    String text =
        switch (cause) {
          case ConnectException refused -> refused.getMessage();
          case UnknownHostException unknown -> "cannot resolve " + host;
          default -> "the connection to " + host + ":" + port + " was lost";
        };
    // The cause of a lost connection could pass for a failure that precedes all requests.
    Status status =
        Status.UNAVAILABLE
            .withDescription(text)
            .withCause(cause instanceof SSLException ? null : cause);
    end(State.CLOSED).forEach(call -> call.fail(status));
  }

  private synchronized List<PlainCall<?>> end(State last) {
    state = last;
    try {
      socket.close();
    } catch (IOException _) {
      // The calls end anyway.
    }
    List<PlainCall<?>> calls = new ArrayList<>(sent.values());
    calls.addAll(unsent.values());
    sent.clear();
    unsent.clear();
    LockSupport.unpark(writer);
    return calls;
  }
}
