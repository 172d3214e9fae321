package dev.trimaran.client.events;

import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import dev.trimaran.client.transport.ClientConfigs;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProjectionReport;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/** An event log that finds its nodes on first use, and reconnects when their addresses change. */
public final class LazyEventLog implements EventLog {
  /**
   * A connection to one set of nodes.
   *
   * @param isCaughtUp whether its reads include everything that earlier connections have seen
   */
  private record Connection(List<String> addresses, EventLog log, AtomicBoolean isCaughtUp) {}

  private final Supplier<ServiceConfig> locator;

  /** Oldest first. Earlier connections may still have calls in progress. Guarded by this. */
  private final List<Connection> connections = new ArrayList<>();

  private boolean isClosed;

  public LazyEventLog(Supplier<ServiceConfig> locator) {
    this.locator = locator;
  }

  private Connection connection() {
    try {
      return connection(locator.get());
    } catch (TrimaranException e) {
      // Projections and process managers decide by the kind whether to try again.
      boolean isInvalid = e.is(Rejected.Reason.UNSUPPORTED) || e.is(Rejected.Reason.INVALID_INPUT);
      throw new EventLogException(
          isInvalid ? EventLogException.Kind.INVALID : EventLogException.Kind.UNAVAILABLE,
          e.getMessage(),
          e);
    }
  }

  private synchronized Connection connection(ServiceConfig config) {
    if (isClosed) {
      throw new EventLogException(EventLogException.Kind.UNAVAILABLE, "the client is closed");
    }
    if (connections.isEmpty() || !connections.getLast().addresses().equals(config.addresses())) {
      connections.add(
          new Connection(
              config.addresses(),
              RemoteEventLog.connect(
                  ClientConfigs.remote(config.addresses(), config.credentials())
                      .withTimeout(config.timeout())),
              new AtomicBoolean(connections.isEmpty())));
    }
    return connections.getLast();
  }

  private <T> T call(Function<Connection, T> work) {
    Connection used = connection();
    T result = work.apply(used);
    synchronized (this) {
      if (!used.log().equals(connections.getLast().log())) {
        // A new flag, so that a read which is already in progress cannot set it.
        Connection latest = connections.removeLast();
        connections.add(new Connection(latest.addresses(), latest.log(), new AtomicBoolean()));
      }
    }
    return result;
  }

  @Override
  public boolean forget(String subject) {
    return call(used -> used.log().forget(subject));
  }

  @Override
  public Page read(Read read) {
    return call(used -> {
      Page page = used.log().read(used.isCaughtUp().get() ? read : read.upToDate());
      used.isCaughtUp().set(true);
      return page;
    });
  }

  @Override
  public AppendResult append(Append append) {
    return call(used -> used.log().append(append));
  }

  @Override
  public AppendResult delete(String stream, ExpectedRevision expected) {
    return call(used -> used.log().delete(stream, expected));
  }

  @Override
  public void truncate(String stream, long before) {
    call(used -> {
      used.log().truncate(stream, before);
      return true;
    });
  }

  @Override
  public boolean awaitBeyond(long position, Duration timeout) throws InterruptedException {
    return connection().log().awaitBeyond(position, timeout);
  }

  @Override
  public void report(ProjectionReport report) {
    connection().log().report(report);
  }

  @Override
  public synchronized List<String> endpoints() {
    return connections.isEmpty() ? List.of() : connections.getLast().addresses();
  }

  @Override
  public String user() {
    return connection().log().user();
  }

  /** Has no effect, because all users of the client share this log. */
  @Override
  public void close() {}

  /** Closes the connections for good. */
  public void shutDown() {
    List<Connection> open;
    synchronized (this) {
      isClosed = true;
      open = List.copyOf(connections);
    }
    open.forEach(each -> each.log().close());
  }
}
