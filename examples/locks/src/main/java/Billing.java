import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.embedded.EmbeddedMember;

record Invoice(String customer, long cents) {}

/** Writes to a map under a lock, and shows that a former holder of the lock cannot write. */
void main() {
  try (var member = EmbeddedMember.start()) {
    run(member.client());
  }
}

void run(Trimaran trimaran) {
  var invoices = trimaran.map("invoices", Integer.class, Invoice.class);
  var billing = trimaran.lock("billing");

  LockHandle lock = billing.acquire(Duration.ofSeconds(30));
  var fenced = invoices.fencedBy(lock);
  try (lock) {
    fenced.put(1, new Invoice("ann", 490));
    IO.println("a second caller gets the lock: " + billing.tryAcquire().isPresent());
  }

  // The same happens to a process that loses its lock during a long pause.
  try {
    fenced.put(1, new Invoice("ann", 0));
  } catch (TrimaranException.Rejected e) {
    IO.println("the former holder's write was rejected");
  }
  IO.println("invoice 1: " + invoices.get(1).orElseThrow());
}
