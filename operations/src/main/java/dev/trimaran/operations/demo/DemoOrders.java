package dev.trimaran.operations.demo;

import static dev.trimaran.operations.demo.Purchase.json;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.operations.text.Json;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The demo's workload for the event store: orders that are placed, paid and shipped. The causation
 * ID of each event refers to the previous event of the same order.
 */
public record DemoOrders(EventLog log) implements RecordedLoad.Target {

  /** The SQL projection that builds a table of orders from the events. */
  public static final String PROJECTION =
      """
      -- projection orders
      CREATE TABLE {orders} (id VARCHAR(40) PRIMARY KEY, total INTEGER);

      -- on OrderPlaced
      INSERT INTO {orders} VALUES (:order, :total);
      """;

  private static final List<String> STEPS = List.of("OrderPlaced", "OrderPaid", "OrderShipped");

  /** The upper 64 bits of each event ID. The lower 64 bits are the number of the write. */
  private static final long ID_PREFIX = 0xde30_0000_0000_4000L;

  @Override
  public void write(int number) {
    int step = number % STEPS.size();
    Purchase purchase = Purchase.of(number / STEPS.size());
    String order = purchase.order();
    String data =
        switch (step) {
          case 0 ->
              json(
                  "order",
                  order,
                  "customer",
                  purchase.customer(),
                  "sku",
                  purchase.product().sku(),
                  "quantity",
                  purchase.quantity(),
                  "total",
                  purchase.total());
          case 1 ->
              json("order", order, "total", purchase.total(), "method", purchase.paymentMethod());
          default -> json("order", order, "city", purchase.city());
        };
    Map<String, Object> metadata =
        step == 0 ? Map.of() : Map.of("$causationId", new UUID(ID_PREFIX, number - 1).toString());
    var event =
        new ProposedEvent(
            new UUID(ID_PREFIX, number),
            STEPS.get(step),
            ContentType.JSON,
            data.getBytes(UTF_8),
            Json.write(metadata).getBytes(UTF_8),
            List.of());
    AppendResult result = log.append(Append.to(order, ExpectedRevision.ANY, List.of(event)));
    if (!(result instanceof AppendResult.Written)) {
      throw new IllegalStateException("the append was rejected: " + result);
    }
  }

  @Override
  public BitSet read(int from, int end) {
    BitSet found = new BitSet();
    if (from == 0) {
      collect(Read.matching(EventQuery.ALL), found);
    } else {
      for (int order = from / STEPS.size(); order * STEPS.size() < end; order++) {
        collect(Read.stream("order-" + order), found);
      }
    }
    return found;
  }

  private void collect(Read read, BitSet found) {
    Read current = read.upToDate();
    for (Page page = log.read(current); ; page = log.read(current.from(page.next()))) {
      page.events().stream()
          .filter(event -> event.id().getMostSignificantBits() == ID_PREFIX)
          .forEach(event -> found.set((int) event.id().getLeastSignificantBits()));
      if (page.end()) {
        return;
      }
    }
  }
}
