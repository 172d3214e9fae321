package dev.trimaran.events.toolkit.simulation;

import java.lang.reflect.InvocationTargetException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A pool of H2 connections with faults. A lock conflict fails at once, because nothing can wait.
 */
final class SimulatedDatabase implements AutoCloseable {
  private final Simulation world;
  private final String url =
      "jdbc:h2:mem:" + UUID.randomUUID() + ";LOCK_TIMEOUT=1;QUERY_CACHE_SIZE=64";
  private final Deque<Connection> idle = new ArrayDeque<>();
  int borrowed;
  long downUntilMs;

  SimulatedDatabase(Simulation world) {
    this.world = world;
  }

  /** Returns an instance's view, or without an instance, a view that has no faults. */
  DataSource viewOf(@Nullable Instance instance) {
    return proxy(
        DataSource.class,
        (source, method, arguments) -> {
          if (instance != null) {
            instance.faultPoint();
            if (world.nowMs < downUntilMs) {
              world.nowMs += 100;
              throw new SQLException("the database is down", "08001");
            }
          }
          return borrow(instance);
        });
  }

  private Connection borrow(@Nullable Instance instance) throws SQLException {
    Connection real = idle.isEmpty() ? DriverManager.getConnection(url) : idle.pop();
    var isReturned = new AtomicBoolean();
    borrowed++;
    return proxy(
        Connection.class,
        (connection, method, arguments) -> {
          if (method.getName().equals("close")) {
            if (!isReturned.getAndSet(true)) {
              real.rollback();
              idle.push(real);
              borrowed--;
            }
            return true;
          }
          if (isReturned.get()) {
            throw new SQLException("the connection is closed", "08003");
          }
          if (instance != null && method.getName().equals("commit")) {
            instance.faultPoint();
            if (!isReturned.get()) {
              real.commit();
            }
            if (isReturned.get() || world.injects(Fault.LOST_REPLY, 40)) {
              throw new SQLException("the reply was lost", "08006");
            }
            return true;
          }
          try {
            return method.invoke(real, arguments);
          } catch (InvocationTargetException e) {
            throw e.getTargetException();
          }
        });
  }

  private static <T> T proxy(Class<T> type, java.lang.reflect.InvocationHandler handler) {
    return type.cast(
        java.lang.reflect.Proxy.newProxyInstance(
            SimulatedDatabase.class.getClassLoader(), new Class<?>[] {type}, handler));
  }

  /** Returns the event numbers of the orders that match a SQL pattern, in the order of arrival. */
  List<String> rows(String order) throws SQLException {
    List<String> numbers = new ArrayList<>();
    try (Connection db = borrow(null);
        var query =
            db.prepareStatement("SELECT number FROM seen WHERE id LIKE ? ORDER BY arrival")) {
      query.setString(1, order);
      for (ResultSet rows = query.executeQuery(); rows.next(); ) {
        numbers.add(rows.getString(1));
      }
    }
    return numbers;
  }

  /** Returns the content of all tables. */
  String dump() throws SQLException {
    var text = new StringBuilder();
    try (Connection db = borrow(null);
        var script = db.prepareStatement("SCRIPT")) {
      for (ResultSet rows = script.executeQuery(); rows.next(); ) {
        text.append(rows.getString(1));
      }
    }
    return text.toString();
  }

  @Override
  public void close() throws SQLException {
    for (Connection db : idle) {
      db.close();
    }
  }
}
