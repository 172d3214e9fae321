package dev.trimaran.events.toolkit.projection;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/** Injects faults into a database before and after commits, and before schema statements. */
final class FaultyDatabase {

  /** Hooks that run before and after each commit. */
  interface Fault {
    void before() throws SQLException;

    void after() throws SQLException;

    /** Runs before each statement other than a prepared statement. */
    default void before(String statement) throws SQLException {}
  }

  private FaultyDatabase() {}

  static DataSource over(DataSource source, Fault fault) {
    return (DataSource)
        Proxy.newProxyInstance(
            FaultyDatabase.class.getClassLoader(),
            new Class<?>[] {DataSource.class},
            (proxy, method, arguments) -> {
              Object result = call(source, method, arguments);
              return result instanceof Connection db ? over(db, fault) : result;
            });
  }

  private static Connection over(Connection db, Fault fault) {
    return (Connection)
        Proxy.newProxyInstance(
            FaultyDatabase.class.getClassLoader(),
            new Class<?>[] {Connection.class},
            (proxy, method, arguments) -> {
              if (!method.getName().equals("commit")) {
                Object result = call(db, method, arguments);
                return method.getName().equals("createStatement")
                    ? over((Statement) result, fault)
                    : result;
              }
              fault.before();
              db.commit();
              fault.after();
              return null;
            });
  }

  private static Statement over(Statement statement, Fault fault) {
    return (Statement)
        Proxy.newProxyInstance(
            FaultyDatabase.class.getClassLoader(),
            new Class<?>[] {Statement.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("execute")) {
                fault.before((String) arguments[0]);
              }
              return call(statement, method, arguments);
            });
  }

  private static Object call(Object on, java.lang.reflect.Method method, Object[] arguments)
      throws Throwable {
    try {
      return method.invoke(on, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
