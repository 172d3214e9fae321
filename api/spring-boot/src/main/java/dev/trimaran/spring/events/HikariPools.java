package dev.trimaran.spring.events;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;

/** Creates the starter's own pools. Call it only if HikariCP is on the class path. */
final class HikariPools {
  private HikariPools() {}

  /** Returns a pool with the settings of the application's pool. It connects at its first use. */
  static HikariDataSource copy(HikariDataSource original, String name, int size) {
    var pool =
        new HikariDataSource() {
          /** The application can change its pool's password while it runs. */
          @Override
          public Credentials getCredentials() {
            return original.getCredentials();
          }
        };
    original.copyStateTo(pool);
    String url = String.valueOf(pool.getJdbcUrl());
    if (url.matches("jdbc:postgresql://[^/]*,.*") && !url.contains("targetServerType")) {
      // Among several servers, the driver would also accept a standby.
      pool.setJdbcUrl(url + (url.contains("?") ? "&" : "?") + "targetServerType=primary");
    }
    pool.setPoolName(name);
    pool.setMaximumPoolSize(size);
    pool.setMinimumIdle(Math.min(2, size));
    return pool;
  }

  static boolean isCopy(HikariDataSource pool) {
    return pool.getClass().getEnclosingClass() == HikariPools.class;
  }
}
