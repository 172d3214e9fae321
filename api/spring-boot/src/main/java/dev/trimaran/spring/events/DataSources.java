package dev.trimaran.spring.events;

import java.sql.SQLException;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.util.ClassUtils;

/** Recognizes the kinds of {@link DataSource}, whichever libraries are on the class path. */
final class DataSources {
  static final String HIKARI = "com.zaxxer.hikari.HikariDataSource";

  private static final Pattern UNPOOLED =
      Pattern.compile(
          "org\\.(h2|postgresql|sqlite)\\..*|dev\\.trimaran\\..*\\.JdbcDatabase"
              + "|org\\.springframework\\.jdbc\\.datasource\\.(embedded\\..*|.*Driver.*)");

  private static final @Nullable ClassLoader LOADER = DataSources.class.getClassLoader();
  private static final boolean HAS_SPRING_JDBC =
      ClassUtils.isPresent("org.springframework.jdbc.datasource.DelegatingDataSource", LOADER);

  private DataSources() {}

  /** Returns whether a data source opens a connection for each request, and so cannot run out. */
  static boolean isUnpooled(DataSource source) {
    return UNPOOLED.matcher(source.getClass().getName()).matches();
  }

  /** Returns the target of one of Spring's wrappers or of its subclass, or else null. */
  static @Nullable DataSource targetOf(DataSource source) {
    return HAS_SPRING_JDBC && source instanceof DelegatingDataSource wrapper
        ? wrapper.getTargetDataSource()
        : null;
  }

  /** Returns the HikariCP pool behind any wrappers, or null. */
  static @Nullable DataSource hikariBehind(DataSource source) {
    try {
      Class<?> hikari = ClassUtils.forName(HIKARI, LOADER);
      return source.isWrapperFor(hikari) ? (DataSource) source.unwrap(hikari) : null;
    } catch (ClassNotFoundException | SQLException | RuntimeException e) {
      return null; // A routing data source may have no target outside a request.
    }
  }
}
