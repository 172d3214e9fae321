package dev.trimaran.benchmarks.events;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendCondition;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.StreamAppend;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.HandlerBuilder;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The benchmarks' calls of the toolkit. This class must link against the last release too. */
public final class ToolkitCalls implements Toolkit {

  private static final int ORDERS_PER_APPEND = 100;

  record OrderPlaced(String order) {}

  record Charge(String order) {}

  record Charged(String order) {}

  private final SplittableRandom seeds = new SplittableRandom(48);
  private @Nullable EventLog log;

  @Override
  public String schemaSql() {
    return PostgresEventLog.schemaSql(PostgresEventLog.DEFAULT_SCHEMA);
  }

  @Override
  public void open(DataSource pool) {
    log = PostgresEventLog.open(pool);
  }

  private EventLog log() {
    return Objects.requireNonNull(log, "the log is not open");
  }

  private EventStore store() {
    return EventStore.over(log(), JsonEvents.of(OrderPlaced.class, Charged.class));
  }

  @Override
  public Client client(String stream, int eventsPerCall, int filledStreams, byte[] payload) {
    return new LogClient(stream, eventsPerCall, filledStreams, payload);
  }

  @Override
  public void placeOrders(int count) {
    for (int first = 0; first < count; first += ORDERS_PER_APPEND) {
      List<StreamAppend> writes = new ArrayList<>();
      for (int i = first; i < Math.min(count, first + ORDERS_PER_APPEND); i++) {
        byte[] json = ("{\"order\":\"" + i + "\"}").getBytes(StandardCharsets.UTF_8);
        var id = new UUID(seeds.nextLong(), seeds.nextLong());
        var event =
            new ProposedEvent(id, "OrderPlaced", ContentType.JSON, json, new byte[0], List.of());
        writes.add(new StreamAppend("order-" + i, ExpectedRevision.NO_STREAM, List.of(event)));
      }
      if (!(log().append(new Append(writes, null)) instanceof AppendResult.Written)) {
        throw new IllegalStateException("the log already has orders");
      }
    }
  }

  @Override
  public boolean hasConcurrency() {
    return Stream.of(HandlerBuilder.class.getMethods())
        .anyMatch(method -> method.getName().equals("concurrency"));
  }

  @Override
  public Runnable startHandler(int concurrency, Runnable call) {
    HandlerBuilder handler =
        store().handler("receipts").on(OrderPlaced.class, (_, _) -> call.run());
    return (hasConcurrency() ? handler.concurrency(concurrency) : handler).start()::close;
  }

  @Override
  public Runnable startProcessManager(int concurrency, Runnable call) {
    Decider<Charge, Integer, Charged> payment =
        Decider.of(
            0,
            (charge, _) -> {
              call.run();
              return List.of(new Charged(charge.order()));
            },
            (state, _) -> state);
    Decider<Input<OrderPlaced>, Integer, Action> billing =
        Decider.of(
            0,
            (input, _) ->
                input instanceof Input.Happened<OrderPlaced>(OrderPlaced(String order))
                    ? List.of(
                        new Action.Send("payment-" + order, new Charge(order)), new Action.End())
                    : List.of(),
            (state, _) -> state);
    var process =
        ProcessDefinition.of("billing", billing)
            .follows(OrderPlaced.class, OrderPlaced::order)
            .commands(Charge.class, payment);
    return store().worker(hasConcurrency() ? process.concurrency(concurrency) : process).start()
        ::close;
  }

  @Override
  public Bank bank(DataSource pool) {
    return new ToolkitBank(log(), pool);
  }

  @Override
  public void close() {
    log().close();
  }

  private final class LogClient implements Client {

    private final String stream;
    private final int eventsPerCall;
    private final int filledStreams;
    private final byte[] payload;
    private final SplittableRandom random = seeds.split();
    private ExpectedRevision expected = ExpectedRevision.NO_STREAM;

    LogClient(String stream, int eventsPerCall, int filledStreams, byte[] payload) {
      this.filledStreams = filledStreams;
      this.payload = payload;
      this.stream = stream;
      this.eventsPerCall = eventsPerCall;
    }

    @Override
    public boolean append() {
      return append(null);
    }

    @Override
    public boolean appendWithCondition() {
      return append(condition());
    }

    private boolean append(@Nullable AppendCondition condition) {
      List<ProposedEvent> events = new ArrayList<>();
      for (int i = 0; i < eventsPerCall; i++) {
        var id = new UUID(random.nextLong(), random.nextLong());
        events.add(
            new ProposedEvent(
                id, PostgresLogSystem.TYPE, ContentType.BINARY, payload, new byte[0], List.of()));
      }
      var append = new Append(List.of(new StreamAppend(stream, expected, events)), condition);
      if (log().append(append) instanceof AppendResult.Written written) {
        expected = ExpectedRevision.exactly(written.revisions().getFirst());
        return !written.repeated();
      }
      return false;
    }

    /**
     * Returns the condition that a random tag has no new events. Without an index, checking the
     * condition would scan half of the log on average.
     */
    private AppendCondition condition() {
      long number = random.nextInt(filledStreams);
      var item = new EventQuery.Item(List.of(PostgresLogSystem.TYPE), List.of("filled-" + number));
      long last = PostgresEventLog.FIRST_POSITION + (number + 1) * EventData.STREAM_EVENTS - 1;
      return new AppendCondition(new EventQuery(List.of(item)), last);
    }

    @Override
    public boolean readStream() {
      return read(Read.stream("filled-" + random.nextInt(filledStreams)));
    }

    @Override
    public boolean readLog() {
      return read(Read.matching(EventQuery.ALL));
    }

    private boolean read(Read read) {
      long next = 0;
      for (int remaining = eventsPerCall; remaining > 0; ) {
        Page page = log().read(read.from(next).atMost(Math.min(remaining, Read.MAX_EVENTS)));
        remaining -= page.events().size();
        if (page.end()) {
          return remaining == 0;
        }
        next = page.next();
      }
      return true;
    }
  }
}
