package dev.trimaran.server.memory.events;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.server.memory.model.Target;
import dev.trimaran.testsupport.Await;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;

/** A connection to the event store. Small requests are given in protobuf's text format. */
final class Wire implements AutoCloseable {

  /** A small window makes the server hold whatever a stalled call does not read. */
  private static final int WINDOW_BYTES = 65_535;

  private final Target target;
  private final ManagedChannel channel;

  Wire(Target target) {
    this.target = target;
    channel =
        NettyChannelBuilder.forAddress(Target.HOST, target.events())
            .usePlaintext()
            .directExecutor()
            .flowControlWindow(WINDOW_BYTES)
            .maxInboundMessageSize(64 << 20)
            .build();
  }

  Wire another() {
    return new Wire(target);
  }

  static String name(MethodDescriptor<?, ?> method) {
    return "grpc " + method.getFullMethodName();
  }

  static String stream(String name) {
    return "stream_identifier { stream_name: '" + name + "' }";
  }

  @SuppressWarnings("unchecked")
  static <Q extends Message> Q request(MethodDescriptor<Q, ?> method, String text)
      throws IOException {
    var marshaller = (MethodDescriptor.PrototypeMarshaller<Q>) method.getRequestMarshaller();
    Message.Builder builder = requireNonNull(marshaller.getMessagePrototype()).newBuilderForType();
    TextFormat.merge(text, builder);
    return (Q) builder.build();
  }

  <Q, R> Exchange<Q, R> open(MethodDescriptor<Q, R> method) {
    return new Exchange<>(
        channel.newCall(method, CallOptions.DEFAULT.withDeadlineAfter(Await.TIMEOUT)));
  }

  <Q extends Message, R> Exchange<Q, R> start(MethodDescriptor<Q, R> method, String text)
      throws IOException {
    return open(method).send(request(method, text)).finish();
  }

  <Q extends Message, R> R call(MethodDescriptor<Q, R> method, String text) throws Exception {
    return call(method, request(method, text));
  }

  <Q, R> R call(MethodDescriptor<Q, R> method, Q request) throws InterruptedException {
    return open(method).send(request).finish().next();
  }

  /** Runs a step that the node may reject because of a limit. Returns whether it succeeded. */
  static boolean unlessLimited(Recipe.Step step) throws Exception {
    try {
      step.run();
      return true;
    } catch (StatusRuntimeException e) {
      assertThat(e.getStatus().getCode())
          .as(e.getMessage())
          .isIn(Status.Code.UNAVAILABLE, Status.Code.ABORTED, Status.Code.RESOURCE_EXHAUSTED);
      assertThat(e.getMessage()).containsAnyOf("memory", "Too Busy");
      return false;
    }
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
