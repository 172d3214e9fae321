package dev.trimaran.cache.node.differential;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.cache.core.engine.AllCommands;
import dev.trimaran.cache.core.engine.CacheEngine;
import dev.trimaran.cache.core.engine.Client;
import dev.trimaran.cache.core.engine.EngineContext;
import dev.trimaran.cache.core.engine.Journal;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.resp.Input;
import dev.trimaran.cache.core.protocol.resp.RequestLimits;
import dev.trimaran.cache.core.protocol.resp.RequestParser;
import dev.trimaran.cache.core.protocol.session.Outbox;
import dev.trimaran.cache.core.store.Store;
import dev.trimaran.cache.core.store.StoreConfig;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Simulates a day in which clients connect, send valid and invalid commands of every family, and
 * disconnect, sometimes abruptly. Memory must stay below its limit and must not leak.
 */
@Tag("slow")
final class DayOfRequestsTest implements Journal {

  private static final int HOUR_MS = 3_600_000;
  private static final int STEP_MS = 250;
  private static final int LIMIT = 8 << 20;
  private static final int PEERS = 20;
  private static final int LEFT_BEHIND = 4 << 20;

  private static final List<String> FAMILIES =
      CommandGrammar.FAMILIES.stream()
          .filter(f -> !List.of("server", "protocol").contains(f))
          .toList();

  private final Random random = new Random(5);
  private final Sequences sequences = new Sequences(FAMILIES);
  private final List<Peer> peers = new ArrayList<>();
  private final CacheEngine engine = engine();
  private long nowMs = 1_700_000_000_000L;
  private long nextSequence;
  private long requests;

  DayOfRequestsTest() throws IOException {}

  private CacheEngine engine() {
    SeededRandomness randomness = new SeededRandomness(7);
    AtomicLong versions = new AtomicLong();
    StoreConfig config = StoreConfig.defaults().withMaxBytes(LIMIT);
    ValueLimits limits = new ValueLimits();
    return new CacheEngine(
        listener -> new Store(config, listener, versions::incrementAndGet, randomness),
        AllCommands.table(limits),
        limits,
        EngineContext.of(randomness, this));
  }

  @Test
  void aSimulatedDayOfRequestsLeaksNoMemory() {
    hours(1);
    long first = heldWhenAllHaveGone();
    hours(23);
    assertThat(heldWhenAllHaveGone() - first).as("bytes left behind").isLessThan(LEFT_BEHIND);
    assertThat(requests).isGreaterThan(300_000);
  }

  private void hours(int count) {
    for (long end = nowMs + (long) count * HOUR_MS; nowMs < end; nowMs += STEP_MS) {
      engine.tick(nowMs);
      if (peers.size() < PEERS) {
        peers.add(new Peer());
      }
      Peer peer = peers.get(random.nextInt(peers.size()));
      peer.send();
      if (peer.over || random.nextInt(500) == 0) {
        engine.close(peer.client);
        peers.remove(peer);
      }
      assertThat(engine.databases().usedBytes()).isLessThan(LIMIT + LIMIT / 8);
    }
  }

  /** Bytes of the heap that are in use when no client and no key is left. */
  private long heldWhenAllHaveGone() {
    peers.forEach(peer -> engine.close(peer.client));
    peers.clear();
    Peer last = new Peer();
    last.receive("FLUSHALL\r\n".getBytes(US_ASCII));
    engine.close(last.client);
    System.gc();
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory();
  }

  @Override
  public void append(int database, Arguments request) {}

  @Override
  public void begin() {}

  @Override
  public void end() {}

  /** A client whose I/O is driven by the test. */
  private final class Peer implements Outbox {

    private final RequestParser parser = new RequestParser(RequestLimits.DEFAULT);
    private final Input input = new Input();
    private final Reply reply = new Reply();
    private final Deque<Command> next = new ArrayDeque<>();
    private final Client client = engine.open(this);
    private boolean over;

    /** Sends the next request, and occasionally corrupts it. */
    void send() {
      if (next.isEmpty()) {
        sequences.sequence(nextSequence++).forEach(step -> next.addAll(step.commands()));
      }
      byte[] bytes = encoded(next.remove().words());
      switch (random.nextInt(100)) {
        case 0 -> random.nextBytes(bytes);
        case 1 -> bytes[random.nextInt(bytes.length)]++;
        default -> {
          // Sends the request unchanged.
        }
      }
      receive(bytes);
    }

    void receive(byte[] bytes) {
      input.add(bytes, 0, bytes.length);
      while (!over && !client.isBlocked()) {
        RequestParser.Outcome outcome = parser.next(input);
        if (outcome == RequestParser.Outcome.INCOMPLETE) {
          break;
        }
        over = outcome == RequestParser.Outcome.BROKEN;
        if (!over) {
          engine.request(client, parser.arguments(), reply, nowMs);
          requests++;
        }
      }
      engine.endBatch();
      reply.clear();
    }

    private static byte[] encoded(List<byte[]> words) {
      ByteArrayOutputStream all = new ByteArrayOutputStream();
      all.writeBytes(("*" + words.size() + "\r\n").getBytes(US_ASCII));
      for (byte[] word : words) {
        all.writeBytes(("$" + word.length + "\r\n").getBytes(US_ASCII));
        all.writeBytes(word);
        all.writeBytes("\r\n".getBytes(US_ASCII));
      }
      return all.toByteArray();
    }

    @Override
    public Reply reply() {
      return reply;
    }

    @Override
    public void wrote() {
      reply.clear();
    }

    @Override
    public void unblocked() {}

    @Override
    public void close() {
      over = true;
    }
  }
}
