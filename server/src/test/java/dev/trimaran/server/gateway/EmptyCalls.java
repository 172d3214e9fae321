package dev.trimaran.server.gateway;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.server.http.HttpPostHandler;
import dev.trimaran.server.http.HttpReply;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Calls a gRPC method without a network. */
public final class EmptyCalls {

  private EmptyCalls() {}

  /** Starts a call without a request, and returns whether it was rejected. */
  public static <Q, R> boolean isRejected(
      ServerMethodDefinition<Q, R> method, Attributes connection) {
    var response = new Response(new CompletableFuture<>());
    MemoryAccount memory = MemoryAccount.forRoles();
    var backlog = new Backlog(memory, memory.guard(() -> 0, (delay, task) -> {}));
    var call =
        new GatewayCall<>(
            method.getMethodDescriptor(),
            new JsonResponse(response, backlog),
            connection,
            new ServerStreamTracer() {},
            Status.OK);
    method.getServerCallHandler().startCall(call, new Metadata());
    return response.reply().isDone();
  }

  /** Captures a response that is not streamed. */
  public record Response(CompletableFuture<HttpReply> reply)
      implements HttpPostHandler.ResponseStream {

    @Override
    public void sendWhole(HttpReply whole) {
      reply.complete(whole);
    }

    @Override
    public CompletionStage<Void> sendChunk(byte[] part) {
      return new CompletableFuture<>();
    }

    @Override
    public void end() {}

    @Override
    public void abort() {}

    @Override
    public Executor executor() {
      return Runnable::run;
    }

    @Override
    public void onDone(Runnable callback) {}
  }
}
