package dev.trimaran.operations.demo;

import static dev.trimaran.operations.demo.Purchase.json;

import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.etcd.RangeRequest;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** The demo's workload for the key-value store: a payment for each order. */
record DemoKeys(KvClient client) implements RecordedLoad.Target {

  private static final int BATCH_SIZE = 2_000;

  private static String key(int number) {
    return String.format(Locale.ROOT, "shop/payments/%09d", number);
  }

  private static String payment(int number) {
    Purchase purchase = Purchase.of(number);
    return json(
        "order", purchase.order(), "amount", purchase.total(), "method", purchase.paymentMethod());
  }

  @Override
  public void write(int number) {
    KvClient.join(client.put(key(number), payment(number)));
  }

  @Override
  public BitSet read(int from, int end) {
    BitSet found = new BitSet();
    for (int first = from; first < end; first += BATCH_SIZE) {
      var range =
          RangeRequest.newBuilder()
              .setKey(KvClient.bytes(key(first)))
              .setRangeEnd(KvClient.bytes(key(first + BATCH_SIZE)))
              .build();
      Map<String, String> stored = new HashMap<>();
      for (var each : KvClient.join(client.range(range)).getKvsList()) {
        stored.put(each.getKey().toStringUtf8(), each.getValue().toStringUtf8());
      }
      for (int number = first; number < Math.min(end, first + BATCH_SIZE); number++) {
        found.set(number, payment(number).equals(stored.get(key(number))));
      }
    }
    return found;
  }
}
