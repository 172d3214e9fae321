package dev.trimaran.server.admission;

import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.Policy.Part;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Settings;

/**
 * Advertises as many streams as the node can hold, so that the rest of a burst waits in the client.
 * A stream that can stay open raises the limit, because other calls must not wait for it.
 */
public final class StreamLimit {

  /** RFC 9113 section 6.5.2 recommends at least this many. */
  private static final int MIN_STREAMS = 100;

  private final Http2ConnectionHandler handler;
  private final int shortStreams;
  private final int maxStreams;
  private int lastingStreams;
  private int advertised;

  StreamLimit(Http2ConnectionHandler handler, Admission admission) {
    this.handler = handler;
    this.maxStreams = admission.maxStreams;
    this.shortStreams = initial(admission.memory.plan(), maxStreams);
    this.advertised = shortStreams;
  }

  /** Returns the limit for a new connection. Each waiting stream may fill its window. */
  public static int initial(MemoryPlan plan, int maxStreams) {
    long streams = Part.WAITING_INPUT.of(plan.directBytes()) / Http2Admission.STREAM_WINDOW_BYTES;
    return Math.min(maxStreams, Math.clamp(streams, MIN_STREAMS, Short.MAX_VALUE));
  }

  /** Netty would reset further streams, but admission can often serve them, or say why not. */
  void tolerateExcess() {
    handler.connection().remote().maxActiveStreams(maxStreams);
  }

  void addLasting(int change, ChannelHandlerContext context) {
    lastingStreams += change;
    int wanted = Math.min(maxStreams, lastingStreams + shortStreams);
    boolean isDue = wanted == maxStreams || Math.abs(wanted - advertised) > shortStreams / 4;
    if (isDue && wanted != advertised && context.channel().isActive()) {
      advertised = wanted;
      var settings = new Http2Settings().maxConcurrentStreams(advertised);
      handler.encoder().writeSettings(context, settings, context.newPromise());
      context.flush();
    }
  }
}
