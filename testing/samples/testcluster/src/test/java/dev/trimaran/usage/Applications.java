package dev.trimaran.usage;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import io.kurrent.dbclient.EventData;
import io.kurrent.dbclient.KurrentDBClient;
import java.net.URI;
import java.util.UUID;
import java.util.function.Supplier;
import redis.clients.jedis.Jedis;

/** Three small applications. Each has a realistic bug unless {@code isFixed} is set. */
final class Applications {

  private static final int ATTEMPTS = 3;

  private Applications() {}

  static <T> T retry(Supplier<T> action) {
    for (int attempt = 1; ; attempt++) {
      try {
        return action.get();
      } catch (RuntimeException e) {
        if (attempt == ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  /**
   * The bug: a retry repeats a charge that has succeeded. The fix records the payment atomically.
   */
  record Payments(URI uri, boolean isFixed) {

    void charge(String payment, long cents) {
      retry(() -> {
        try (var redis = new Jedis(uri)) {
          if (!isFixed) {
            return redis.incrBy("balance", cents);
          }
          redis.watch(payment);
          if (redis.exists(payment)) {
            return "already charged";
          }
          var transaction = redis.multi();
          transaction.set(payment, "done");
          transaction.incrBy("balance", cents);
          return transaction.exec();
        }
      });
    }
  }

  /**
   * The bug: a worker writes after its lock has expired. The fix makes the write check the lock.
   */
  record Stock(Client etcd, boolean isFixed) {

    private static final ByteSequence LOCK = bytes("/locks/stock");
    private static final ByteSequence SOLD = bytes("/sold");

    void sell(Runnable slowPayment) {
      boolean isDone;
      do {
        long lease = etcd.getLeaseClient().grant(60).join().getID();
        ByteSequence owner = etcd.getLockClient().lock(LOCK, lease).join().getKey();
        ByteSequence next = bytes(Integer.toString(sold() + 1));
        slowPayment.run();
        var write = etcd.getKVClient().txn();
        if (isFixed) {
          write.If(new Cmp(owner, Cmp.Op.GREATER, CmpTarget.createRevision(0)));
        }
        isDone = write.Then(Op.put(SOLD, next, PutOption.DEFAULT)).commit().join().isSucceeded();
        etcd.getLockClient().unlock(owner).join();
      } while (!isDone);
    }

    int sold() {
      return etcd.getKVClient().get(SOLD).join().getKvs().stream()
          .mapToInt(entry -> Integer.parseInt(entry.getValue().toString(UTF_8)))
          .sum();
    }

    private static ByteSequence bytes(String text) {
      return ByteSequence.from(text, UTF_8);
    }
  }

  /**
   * The bug: a retry has a new event ID, so the store cannot recognize it. The fix keeps the ID.
   */
  record Orders(KurrentDBClient store, boolean isFixed) {

    void place(String order) {
      UUID firstId = UUID.randomUUID();
      retry(() -> {
        UUID id = isFixed ? firstId : UUID.randomUUID();
        var event = EventData.builderAsJson(id, "OrderPlaced", "{}".getBytes(UTF_8)).build();
        return store.appendToStream(order, event).join();
      });
    }
  }
}
