package dev.trimaran.testcluster;

import dev.trimaran.testcluster.model.FailureMode;
import dev.trimaran.testcluster.model.Request;
import dev.trimaran.testcluster.spi.Interceptor.Fault;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * Chooses the requests that fail. By default, only the next matching request fails. The fault takes
 * effect with {@link #reject}, {@link #loseReply} or {@link #delay}.
 *
 * {@snippet :
 * cluster.onRequest("INCRBY").key("balance").loseReply();
 * }
 */
public final class RequestSelector {

  private final RequestFaults faults;
  private String description;
  private Predicate<Request> condition;
  private int skipped;
  private int times = 1;

  RequestSelector(RequestFaults faults, String description, Predicate<Request> condition) {
    this.faults = faults;
    this.description = description;
    this.condition = condition;
  }

  /** Matches only requests that name this key or stream. */
  public RequestSelector key(String key) {
    description += " on " + key;
    condition = condition.and(request -> request.keys().contains(key));
    return this;
  }

  /** Matches only requests that name a key or stream with this prefix. */
  public RequestSelector keyPrefix(String prefix) {
    description += " on " + prefix + "*";
    condition =
        condition.and(request -> request.keys().stream().anyMatch(key -> key.startsWith(prefix)));
    return this;
  }

  /** Lets the first matching requests succeed. */
  public RequestSelector skip(int count) {
    if (count < 0) {
      throw new IllegalArgumentException("cannot skip " + count + " requests; use 0 or more");
    }
    skipped = count;
    return this;
  }

  /** Makes up to this many matching requests fail, instead of one. */
  public RequestSelector times(int count) {
    if (count < 1) {
      throw new IllegalArgumentException("a fault cannot fire " + count + " times; use 1 or more");
    }
    times = count;
    return this;
  }

  /** Makes every matching request fail, until the fault is removed or the test ends. */
  public RequestSelector always() {
    return times(Integer.MAX_VALUE);
  }

  /** Injects {@link FailureMode#REJECT}. */
  public RequestFault reject() {
    return inject(new Fault(FailureMode.REJECT, Duration.ZERO));
  }

  /** Injects {@link FailureMode#LOSE_REPLY}. */
  public RequestFault loseReply() {
    return inject(new Fault(FailureMode.LOSE_REPLY, Duration.ZERO));
  }

  /** Injects {@link FailureMode#DELAY}. Later commands on the same Redis connection also wait. */
  public RequestFault delay(Duration delay) {
    if (!delay.isPositive()) {
      throw new IllegalArgumentException("the delay must be positive, not " + delay);
    }
    return inject(new Fault(FailureMode.DELAY, delay));
  }

  RequestFault inject(Fault fault) {
    var injected = new RequestFault(description, condition, skipped, times, fault);
    faults.add(injected);
    return injected;
  }
}
