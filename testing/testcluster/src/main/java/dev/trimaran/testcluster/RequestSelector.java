package dev.trimaran.testcluster;

import dev.trimaran.testcluster.model.FailureMode;
import dev.trimaran.testcluster.model.Request;
import dev.trimaran.testcluster.model.Service;
import dev.trimaran.testcluster.spi.Engine;
import dev.trimaran.testcluster.spi.Interceptor.Candidate;
import dev.trimaran.testcluster.spi.Interceptor.Fault;
import dev.trimaran.testcluster.spi.Printable;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * Chooses the requests that fail. By default, only the next matching request fails. The fault takes
 * effect with a method that returns it, such as {@link #reject}, and a test fails without that
 * call. Only requests to which its mode applies match. A lost reply or an outage also matches a
 * request of the named command that is already waiting.
 *
 * {@snippet :
 * cluster.onRequest("INCRBY").key("balance").loseReply();
 * }
 */
public final class RequestSelector {

  private static final Set<FailureMode> REDIS_ERRORS =
      Set.of(FailureMode.READONLY, FailureMode.LOADING, FailureMode.OOM, FailureMode.NOSCRIPT);

  private final TrimaranCluster cluster;

  /** The selected command in uppercase. It is empty unless requests are selected by name. */
  private String command = "";

  private String description;
  private Predicate<Request> condition;
  private int skipped;
  private int times = 1;

  RequestSelector(TrimaranCluster cluster, String description, Predicate<Request> condition) {
    this.cluster = cluster;
    this.description = description;
    this.condition = condition;
    cluster.faults.unfinished.add(this);
  }

  RequestSelector(TrimaranCluster cluster, String command) {
    this(cluster, command, request -> request.hasCommand(command));
    this.command = command.toUpperCase(Locale.ROOT);
    if (!command.matches("[^\\s/|*]+")) {
      throw invalid(
          "no request is named '%s'; use one word, such as SET or Put,".formatted(command)
              + " and select arguments with key() or a condition");
    }
    if (this.command.matches("[PS]?(UN)?SUBSCRIBE")) {
      throw invalid(
          "cannot select %s, because it is a subscription command; use dropSubscriptions()"
              .formatted(command));
    }
  }

  /**
   * Matches only requests that name this key or stream. Write binary bytes as reports do, as {@code
   * \xNN}.
   */
  public RequestSelector key(String key) {
    String escaped = keyText(key);
    description += " on " + escaped;
    condition =
        condition.and(
            request -> request.keys().stream().map(Printable::escape).anyMatch(escaped::equals));
    return this;
  }

  /** Matches only requests that name a key or stream with this prefix. */
  public RequestSelector keyPrefix(String prefix) {
    String escaped = keyText(prefix);
    description += " on " + escaped + "*";
    condition =
        condition.and(request ->
            request.keys().stream().anyMatch(key -> Printable.escape(key).startsWith(escaped)));
    return this;
  }

  private String keyText(String key) {
    if (command.equals("MULTI")) {
      throw invalid("MULTI has no keys; select EXEC or a command of the transaction");
    }
    return Printable.escape(key);
  }

  /** Lets the first matching requests succeed. */
  public RequestSelector skip(int count) {
    if (count < 0) {
      throw invalid("cannot skip " + count + " requests; use 0 or more");
    }
    skipped = count;
    return this;
  }

  /** Makes up to this many matching requests fail, instead of one. */
  public RequestSelector times(int count) {
    if (count < 1) {
      throw invalid("a fault cannot fire " + count + " times; use 1 or more");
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
    return inject(new Fault(FailureMode.DELAY, positive("delay", delay)));
  }

  /** Injects {@link FailureMode#DISCONNECT}. */
  public RequestFault disconnect() {
    return inject(new Fault(FailureMode.DISCONNECT, Duration.ZERO));
  }

  /** Injects {@link FailureMode#READONLY}. */
  public RequestFault readOnly() {
    return inject(new Fault(FailureMode.READONLY, Duration.ZERO));
  }

  /** Injects {@link FailureMode#LOADING}. */
  public RequestFault loading() {
    return inject(new Fault(FailureMode.LOADING, Duration.ZERO));
  }

  /** Injects {@link FailureMode#OOM}. */
  public RequestFault outOfMemory() {
    return inject(new Fault(FailureMode.OOM, Duration.ZERO));
  }

  /** Injects {@link FailureMode#NOSCRIPT}. */
  public RequestFault noScript() {
    return inject(new Fault(FailureMode.NOSCRIPT, Duration.ZERO));
  }

  /** Injects {@link FailureMode#OUTAGE}. The duration should exceed the client's timeout. */
  public RequestFault outage(Duration duration) {
    return inject(new Fault(FailureMode.OUTAGE, positive("outage's duration", duration)));
  }

  /** Injects {@link FailureMode#OUTAGE_BEFORE}. The duration should exceed the client's timeout. */
  public RequestFault outageBefore(Duration duration) {
    return inject(new Fault(FailureMode.OUTAGE_BEFORE, positive("outage's duration", duration)));
  }

  private Duration positive(String name, Duration duration) {
    if (!duration.isPositive()) {
      throw invalid("the " + name + " must be positive, not " + duration);
    }
    return duration;
  }

  /** The caller learns of this mistake at once, so the end of the test does not report it again. */
  private IllegalArgumentException invalid(String message) {
    cluster.faults.unfinished.remove(this);
    return new IllegalArgumentException(message);
  }

  private RequestFault inject(Fault fault) {
    cluster.faults.unfinished.remove(this);
    Predicate<Request> selected = condition;
    long now = System.nanoTime();
    // A later request has already met this fault on its arrival.
    LongPredicate wasWaiting = since -> !command.isEmpty() && since - now < 0;
    Predicate<Candidate> matches =
        candidate ->
            candidate.waitingSince().stream().allMatch(wasWaiting)
                && applies(fault.mode(), candidate)
                && selected.test(candidate.request());
    var injected =
        new RequestFault(description, matches, skipped, times, fault, cluster.faults.outages);
    if (REDIS_ERRORS.contains(fault.mode())) {
      Engine cache = cluster.engine(Service.CACHE);
      if (!command.isEmpty() && !cache.mayReturn(command, fault.mode())) {
        throw new IllegalArgumentException(
            "cannot inject the fault " + injected + "; select another command, or use reject()");
      }
    }
    cluster.faults.add(injected);
    return injected;
  }

  private boolean applies(FailureMode mode, Candidate candidate) {
    if (command.equals("MULTI") && !REDIS_ERRORS.contains(mode)) {
      return true; // Other selectors count a transaction once, at its EXEC.
    }
    // These modes have already matched the named command when it was queued.
    boolean isCounted =
        (mode == FailureMode.DISCONNECT || REDIS_ERRORS.contains(mode))
            && candidate.request().command().equals("EXEC")
            && !command.isEmpty()
            && !command.equals("EXEC");
    return candidate.modes().contains(mode) && !isCounted;
  }

  @Override
  public String toString() {
    return description;
  }
}
