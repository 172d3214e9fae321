package dev.trimaran.server.admission;

import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.Policy.Part;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Settings;
import java.util.concurrent.TimeUnit;

/**
 * Advertises as many streams as the node can hold, so that the rest of a burst waits in the client.
 * A stream that stays open raises the limit, because other calls must not wait for it. A read and a
 * subscription look alike, so on a busy node, a stream first has to outlast a whole period.
 */
public final class StreamLimit {

  /** RFC 9113 section 6.5.2 recommends at least this many. */
  private static final int MIN_STREAMS = 100;

  private static final int PERIOD_MS = 400;

  /** The age, in periods, from which a stream raises the limit. */
  private static final int LASTING = 2;

  private final Http2ConnectionHandler handler;
  private final ChannelHandlerContext context;
  private final Admission admission;
  private final int shortStreams;

  /** The number of streams that can stay open, by their age. */
  private final int[] streams = new int[LASTING + 1];

  private long period;
  private boolean isAging;
  private int advertised;

  /** Netty keeps each change until it is acknowledged, so only one is sent at a time. */
  private boolean awaitsAcknowledgment;

  StreamLimit(Http2ConnectionHandler handler, ChannelHandlerContext context, Admission admission) {
    this.handler = handler;
    this.context = context;
    this.admission = admission;
    this.shortStreams = initial(admission.memory.plan(), admission.maxStreams);
    this.advertised = shortStreams;
    tolerateExcess();
  }

  /** Returns the limit for a new connection. Each waiting stream may fill its window. */
  public static int initial(MemoryPlan plan, int maxStreams) {
    long streams = Part.WAITING_INPUT.of(plan.directBytes()) / Http2Admission.STREAM_WINDOW_BYTES;
    return Math.min(maxStreams, Math.clamp(streams, MIN_STREAMS, Short.MAX_VALUE));
  }

  /** Netty would reset further streams, but admission can often serve them, or say why not. */
  private void tolerateExcess() {
    handler.connection().remote().maxActiveStreams(admission.maxStreams);
  }

  void onAcknowledged() {
    awaitsAcknowledgment = false;
    tolerateExcess();
    advertise();
  }

  /** Counts a stream that can stay open, and returns the argument for {@link #onClosed}. */
  long onOpened() {
    int age = admission.callBytes() < admission.halfReserveBytes() ? LASTING : 0;
    streams[age]++;
    scheduleAging();
    advertise();
    return period - age;
  }

  void onClosed(long openedPeriod) {
    streams[(int) Math.min(LASTING, period - openedPeriod)]--;
    advertise();
  }

  private void scheduleAging() {
    if (!isAging && streams[0] + streams[1] > 0) {
      isAging = true;
      var _ = context.executor().schedule(this::age, PERIOD_MS, TimeUnit.MILLISECONDS);
    }
  }

  private void age() {
    period++;
    streams[LASTING] += streams[1];
    streams[1] = streams[0];
    streams[0] = 0;
    isAging = false;
    scheduleAging();
    advertise();
  }

  private void advertise() {
    int wanted = Math.min(admission.maxStreams, streams[LASTING] + shortStreams);
    boolean isDue =
        wanted == admission.maxStreams || Math.abs(wanted - advertised) > shortStreams / 4;
    if (isDue && wanted != advertised && !awaitsAcknowledgment && context.channel().isActive()) {
      awaitsAcknowledgment = true;
      advertised = wanted;
      var settings = new Http2Settings().maxConcurrentStreams(advertised);
      handler.encoder().writeSettings(context, settings, context.newPromise());
      context.flush();
    }
  }
}
