package dev.trimaran.server.memory.etcd;

import static dev.trimaran.server.memory.etcd.StoreData.isAccepted;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.trimaran.raft.client.frame.Frames;
import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.server.memory.model.Target;
import dev.trimaran.testsupport.Await;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends calls without retries, over gRPC or plain frames, and reads responses only on demand. */
record Transport(String name, StoreData data, int port) {

  static final String GRPC = "grpc";
  static final String PLAIN = "plain";

  /** The number of responses that all calls have read. */
  private static final AtomicLong RESPONSES = new AtomicLong();

  interface Call<R> extends AutoCloseable {
    /** Returns the next response, or null at the end. Throws the status of a failed call. */
    @Nullable R poll();

    default R next() {
      return requireNonNull(poll(), "the call has ended");
    }

    @Override
    void close();
  }

  String operation(MethodDescriptor<?, ?> method) {
    return name + " " + method.getFullMethodName();
  }

  Recipe recipe(String title, Recipe.Request request, MethodDescriptor<?, ?>... methods) {
    return Recipe.of(
            title + " over " + name,
            request,
            Stream.of(methods).map(this::operation).toArray(String[]::new))
        .withClients(8);
  }

  /**
   * Returns a recipe whose request must succeed alone, but may be rejected under concurrent load.
   */
  <Q extends Message, R> Recipe unary(
      String title, MethodDescriptor<Q, R> method, Q request, Consumer<R> check) {
    return recipe(
        title,
        client -> mayRejectUnlessAlone(client, () -> check.accept(call(method, request))),
        method);
  }

  static void mayRejectUnlessAlone(int client, Runnable request) {
    if (client == 0) {
      request.run();
    } else {
      isAccepted(request);
    }
  }

  <Q extends Message, R> R call(MethodDescriptor<Q, R> method, Q request) {
    try (Call<R> call = open(method, request)) {
      R response = call.next();
      assertThat(call.poll()).isNull();
      return response;
    }
  }

  <Q extends Message, R> Call<R> open(MethodDescriptor<Q, R> method, Q request) {
    return open(method, request, 1);
  }

  /** Sends a request several times: in one gRPC stream, or as calls on one plain connection. */
  <Q extends Message, R> Call<R> open(MethodDescriptor<Q, R> method, Q request, int times) {
    return name.equals(GRPC) ? grpc(method, request, times) : plain(method, request, times);
  }

  private <Q, R> Call<R> grpc(MethodDescriptor<Q, R> method, Q request, int times) {
    BlockingQueue<Supplier<@Nullable R>> received = new LinkedBlockingQueue<>();
    ClientCall<Q, R> call = data.channel().newCall(method, CallOptions.DEFAULT);
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(R message) {
            received.add(() -> message);
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            received.add(() -> end(status));
          }
        },
        new Metadata());
    for (int i = 0; i < times; i++) {
      call.sendMessage(request);
    }
    call.halfClose();
    return new Call<>() {
      @Override
      public @Nullable R poll() {
        call.request(1);
        return awaitResponse(() -> received.poll(Await.TIMEOUT.toMillis(), MILLISECONDS)).get();
      }

      @Override
      public void close() {
        call.cancel("done", null);
      }
    };
  }

  private interface TimedWait<T> {
    /** Returns null after {@link Await#TIMEOUT}. */
    @Nullable T poll() throws IOException, InterruptedException;
  }

  /**
   * Waits while the node makes progress. A node with little memory answers calls in turn, so a
   * deadline for the last of many calls would test the machine's speed.
   */
  private static <T> T awaitResponse(TimedWait<T> wait) {
    try {
      long before;
      do {
        before = RESPONSES.get();
        T response = wait.poll();
        if (response != null) {
          RESPONSES.incrementAndGet();
          return response;
        }
      } while (RESPONSES.get() > before);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
    throw new AssertionError("no call has received a response for " + Await.TIMEOUT);
  }

  private static <R> @Nullable R end(Status status) {
    if (!status.isOk()) {
      throw status.asRuntimeException();
    }
    return null;
  }

  private <Q extends Message, R> Call<R> plain(
      MethodDescriptor<Q, R> method, Q request, int times) {
    try {
      var socket = new Socket(Target.HOST, port);
      socket.setSoTimeout((int) Await.TIMEOUT.toMillis());
      socket.setTcpNoDelay(true);
      var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
      socket.getOutputStream().write(Frames.GREETING.getBytes(StandardCharsets.UTF_8));
      in.skipNBytes(Frames.ACCEPTED.length());
      for (int id = 1; id <= times; id++) {
        socket
            .getOutputStream()
            .write(Frames.call(id, method.getFullMethodName(), "", request.toByteArray()));
      }
      return new PlainCall<>(method, in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private record PlainCall<R>(MethodDescriptor<?, R> method, DataInputStream in)
      implements Call<R> {

    @Override
    public @Nullable R poll() {
      try {
        byte[] body = new byte[awaitResponse(this::readLength)];
        byte type = in.readByte();
        in.readInt();
        in.readFully(body);
        return type == Frames.MESSAGE
            ? method.parseResponse(new ByteArrayInputStream(body))
            : end(
                Status.fromCodeValue(body[0])
                    .withDescription(new String(body, 1, body.length - 1, StandardCharsets.UTF_8)));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private @Nullable Integer readLength() throws IOException {
      in.mark(Integer.BYTES);
      try {
        return in.readInt();
      } catch (SocketTimeoutException e) {
        in.reset();
        return null;
      }
    }

    @Override
    public void close() {
      try {
        in.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
