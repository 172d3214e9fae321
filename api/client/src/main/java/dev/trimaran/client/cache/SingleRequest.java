package dev.trimaran.client.cache;

import dev.trimaran.base.resp.RespParser;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.TrimaranException;
import java.util.List;
import java.util.Objects;

/** One read on a connection of its own, for discovery. */
public final class SingleRequest {
  private SingleRequest() {}

  /**
   * Sends a command to the first node that responds, and returns the reply with text in place of
   * bytes.
   */
  public static Object send(ServiceConfig config, Object... words) {
    TrimaranException failure = null;
    for (String address : config.addresses()) {
      var link = new Link(address, Lane.PLAIN_READS, config, new Untracked());
      try {
        Exchange exchange = link.submit(List.of(Resp.command(words)));
        link.await(exchange, config.timeout().toNanos());
        if (exchange.state() == Exchange.State.ANSWERED) {
          if (exchange.replies.getFirst() instanceof RespParser.Failure(String text)) {
            throw CacheFailures.errorReply(address, text);
          }
          return Resp.toText(exchange.replies.getFirst());
        }
        failure =
            Objects.requireNonNullElseGet(
                link.failure(), () -> CacheFailures.timedOut(address, config.timeout()));
      } finally {
        link.close(CacheFailures.closed());
      }
    }
    throw config.advise(Objects.requireNonNull(failure));
  }

  private static final class Untracked implements Link.Invalidations {
    @Override
    public void invalidate(byte[] key) {}

    @Override
    public void invalidateAll() {}
  }
}
