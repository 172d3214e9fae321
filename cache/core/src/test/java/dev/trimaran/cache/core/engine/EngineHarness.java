package dev.trimaran.cache.core.engine;

import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Outbox;
import dev.trimaran.cache.core.store.Store;
import dev.trimaran.cache.core.store.StoreConfig;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** An engine with a real store, a manual clock and several clients. Returns replies as text. */
final class EngineHarness implements Journal {

  final List<String> journalled = new ArrayList<>();
  final ValueLimits limits = new ValueLimits();
  final CacheEngine engine;
  long nowMs = 1_000_000;

  /** The monotonic clock, and how far each reading advances it. */
  long nanos;

  long tickNanos;

  EngineHarness() {
    this(7);
  }

  EngineHarness(long seed) {
    SeededRandomness randomness = new SeededRandomness(seed);
    AtomicLong versions = new AtomicLong();
    EngineContext usual = EngineContext.of(randomness, this);
    engine =
        new CacheEngine(
            listener ->
                new Store(StoreConfig.defaults(), listener, versions::incrementAndGet, randomness),
            AllCommands.table(limits),
            limits,
            new EngineContext(
                randomness, this, () -> nanos += tickNanos, usual.process(), usual.interpreter()));
  }

  User user() {
    return new User(new Reply());
  }

  User user(Reply reply) {
    return new User(reply);
  }

  void pass(long ms) {
    nowMs += ms;
    engine.tick(nowMs);
  }

  @Override
  public void append(int database, Arguments request) {
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < request.count(); i++) {
      line.append(i == 0 ? "" : " ").append(request.text(i));
    }
    journalled.add(line.toString());
  }

  @Override
  public void begin() {
    journalled.add("begin");
  }

  @Override
  public void end() {
    journalled.add("end");
  }

  /** One client. */
  final class User implements Outbox {
    private final Reply reply;
    final Client client;
    boolean closed;

    User(Reply reply) {
      this.reply = reply;
      client = engine.open(this);
    }

    /** Runs a space-separated command, and returns the output since the previous command. */
    String run(String line) {
      engine.request(client, Arguments.of(line.split(" ", -1)), reply, nowMs);
      return heard();
    }

    /** Returns the output that the test has not read yet. */
    String heard() {
      String text =
          new String(reply.copy(0, reply.length()), StandardCharsets.UTF_8)
              .replace("\r\n", " ")
              .strip();
      reply.clear();
      return text;
    }

    @Override
    public Reply reply() {
      return reply;
    }

    @Override
    public void wrote() {}

    @Override
    public void unblocked() {}

    @Override
    public void close() {
      closed = true;
    }
  }
}
