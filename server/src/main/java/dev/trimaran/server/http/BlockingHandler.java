package dev.trimaran.server.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.FullHttpRequest;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers each HTTP/1.1 request on a virtual thread, where the responder may block. */
final class BlockingHandler extends HttpHandler {

  private static final Logger LOG = LoggerFactory.getLogger(BlockingHandler.class);

  private final BlockingExchange.Responder responder;

  BlockingHandler(BlockingExchange.Responder responder) {
    this.responder = responder;
  }

  @Override
  void received(ChannelHandlerContext ctx, FullHttpRequest request) {
    var exchange = new BlockingExchange(ctx.channel(), request, body(request));
    enqueue(
        ctx,
        false,
        () -> {
          var answered = new CompletableFuture<Void>();
          Thread.startVirtualThread(() -> respond(ctx, exchange, () -> answered.complete(null)));
          return answered;
        });
  }

  private void respond(ChannelHandlerContext ctx, BlockingExchange exchange, Runnable next) {
    boolean isReusable = false;
    try {
      responder.respond(exchange);
      isReusable = exchange.finish();
    } catch (IOException | InterruptedException e) {
      LOG.debug("an HTTP request was aborted: {}", e.toString());
    } finally {
      try {
        ctx.executor().execute(isReusable ? next : ctx::close);
      } catch (RejectedExecutionException e) {
        // The port has been closed, and its connections with it.
      }
    }
  }

  @Override
  boolean isClientWaiting() {
    return hasUnansweredRequests();
  }
}
