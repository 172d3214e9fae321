package dev.trimaran.server.plain;

import com.google.protobuf.MessageLite;
import dev.trimaran.base.hosting.DirectPort;
import dev.trimaran.events.node.api.reply.Replies;
import dev.trimaran.raft.client.etcd.WatchGrpc;
import io.grpc.Attributes;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Serves the client of an embedded member. A unary call starts on its caller's thread, and is
 * answered on the thread that applies it. Streams have their own threads, because both of their
 * ends hold locks.
 */
public final class DirectCalls implements DirectPort {
  private final PlainCalls calls;
  private final boolean acceptsClearText;
  private final Executor watches = thread("kv-direct-watches");

  /** Renewals must not wait behind the events of watches. */
  private final Executor others = thread("kv-direct");

  public DirectCalls(PlainCalls calls, boolean acceptsClearText) {
    this.calls = calls;
    this.acceptsClearText = acceptsClearText;
  }

  private static Executor thread(String name) {
    var factory =
        Thread.ofPlatform().daemon().inheritInheritableThreadLocals(false).name(name).factory();
    var executor =
        new ThreadPoolExecutor(1, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory);
    executor.allowCoreThreadTimeOut(true);
    return executor;
  }

  @Override
  public @Nullable Runnable call(
      String method, String token, byte[] request, @Nullable String connection, Replies replies) {
    Attributes identity = connection == null ? Attributes.EMPTY : calls.connections.get(connection);
    return identity == null || (connection == null && !acceptsClearText)
        ? null
        : calls.start(method, token, request, new Caller(identity, replies));
  }

  private final class Caller implements PlainCall.Client {
    private final Attributes connection;
    private final Replies replies;

    Caller(Attributes connection, Replies replies) {
      this.connection = connection;
      this.replies = replies;
    }

    @Override
    public Attributes connection() {
      return connection;
    }

    @Override
    public Executor executor(MethodDescriptor<?, ?> method) {
      if (WatchGrpc.SERVICE_NAME.equals(method.getServiceName())) {
        return watches;
      }
      // The application could starve a virtual thread while it holds one of the store's locks.
      Thread caller = Thread.currentThread();
      return caller.isVirtual() || !method.getType().serverSendsOneMessage()
          ? others
          : new SynchronizationContext(caller.getUncaughtExceptionHandler());
    }

    @Override
    public void write(@Nullable MessageLite message, @Nullable Status end, Runnable onWritten) {
      if (message != null) {
        replies.message(message.toByteArray());
      }
      if (end != null) {
        replies.end(end.getCode().value(), Objects.requireNonNullElse(end.getDescription(), ""));
      }
      onWritten.run();
    }
  }
}
