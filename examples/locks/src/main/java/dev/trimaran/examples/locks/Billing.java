package dev.trimaran.examples.locks;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.embedded.EmbeddedMember;
import java.time.Duration;

/** Writes to a map under a lock, and shows that a former holder of the lock cannot write. */
public final class Billing {

  record Invoice(String customer, long cents) {}

  private Billing() {}

  public static void main(String[] args) {
    try (var member = EmbeddedMember.start()) {
      run(member.client());
    }
  }

  private static void run(Trimaran trimaran) {
    var invoices = trimaran.map("invoices", Integer.class, Invoice.class);
    var billing = trimaran.lock("billing");

    LockHandle lock = billing.acquire(Duration.ofSeconds(30));
    var fenced = invoices.fencedBy(lock);
    try (lock) {
      fenced.put(1, new Invoice("ann", 490));
      System.out.println("a second caller gets the lock: " + billing.tryAcquire().isPresent());
    }

    // The same happens to a process that loses its lock during a long pause.
    try {
      fenced.put(1, new Invoice("ann", 0));
    } catch (TrimaranException.Rejected e) {
      System.out.println("the former holder's write was rejected");
    }
    System.out.println("invoice 1: " + invoices.get(1).orElseThrow());
  }
}
