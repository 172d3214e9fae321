package dev.trimaran.events.toolkit.projection;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A data source for an address, which opens a new connection each time. That is enough for
 * projections, which keep their connections. An application with a connection pool uses that
 * instead.
 *
 * @param url such as {@code jdbc:sqlite:read-models.db}; its driver must be on the class path
 */
public record JdbcDatabase(String url) implements DataSource {

  /** A name and password before the host, as in addresses of other programs. */
  private static final Pattern LOGIN = Pattern.compile("^(jdbc:\\w+:(?://)?)[^?;]*@");

  /**
   * @throws ProjectionException when no driver accepts the address
   */
  public JdbcDatabase {
    if (url.startsWith("jdbc:postgresql:") && LOGIN.matcher(url).lookingAt()) {
      throw refused(url, null); // its driver would log the password
    }
    try {
      var unused = DriverManager.getDriver(url);
    } catch (SQLException e) {
      throw refused(url, e);
    }
  }

  private static ProjectionException refused(String url, @Nullable SQLException reason) {
    String plain = LOGIN.matcher(url.replaceFirst("[?;].*", "")).replaceFirst("$1***@");
    return new ProjectionException(
        "no JDBC driver accepts the URL %s: use jdbc:sqlite:FILE, jdbc:h2:FILE or jdbc:postgresql://HOST/DATABASE?user=NAME&password=WORD, and make sure that the driver is on the class path"
            .formatted(plain),
        reason);
  }

  @Override
  public Connection getConnection() throws SQLException {
    return DriverManager.getConnection(url);
  }

  @Override
  public Connection getConnection(String user, String password) throws SQLException {
    return DriverManager.getConnection(url, user, password);
  }

  @Override
  public PrintWriter getLogWriter() throws SQLException {
    throw new SQLFeatureNotSupportedException("this data source does not support logging");
  }

  @Override
  public void setLogWriter(PrintWriter out) throws SQLException {
    throw new SQLFeatureNotSupportedException("this data source does not support logging");
  }

  @Override
  public void setLoginTimeout(int seconds) throws SQLException {
    throw new SQLFeatureNotSupportedException("set the login timeout in the JDBC URL instead");
  }

  @Override
  public int getLoginTimeout() {
    return 0;
  }

  @Override
  public Logger getParentLogger() throws SQLFeatureNotSupportedException {
    throw new SQLFeatureNotSupportedException("this data source does not support logging");
  }

  @Override
  public <T> T unwrap(Class<T> type) throws SQLException {
    throw new SQLException("this data source does not wrap a " + type.getName());
  }

  @Override
  public boolean isWrapperFor(Class<?> type) {
    return false;
  }
}
