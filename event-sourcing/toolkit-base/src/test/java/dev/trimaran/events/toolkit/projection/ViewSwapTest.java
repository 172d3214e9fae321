package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the temporary view that H2's readers use while a rebuild swaps the tables. */
public final class ViewSwapTest {

  private static final String URL = "jdbc:h2:mem:view-swap";

  /** Commits the swap on another connection. H2 calls this while it reads the old generation. */
  public static String swap() throws SQLException {
    try (Connection other = DriverManager.getConnection(URL)) {
      Dialect.execute(other, "UPDATE trimaran_projections SET generation = 2");
    }
    return "old";
  }

  @Test
  void aQueryThatWasPreparedBeforeTheSwapSeesOneGeneration() throws SQLException {
    try (Connection db = DriverManager.getConnection(URL);
        Connection reader = DriverManager.getConnection(URL)) {
      for (String sql :
          List.of(
              "CREATE TABLE trimaran_projections (name VARCHAR PRIMARY KEY, generation INT)",
              "INSERT INTO trimaran_projections VALUES ('p', 1)",
              "CREATE ALIAS SWAP FOR '" + ViewSwapTest.class.getName() + ".swap'",
              "CREATE VIEW t_g1 AS SELECT SWAP() AS \"the value\"",
              "CREATE TABLE t_g2 (\"the value\" VARCHAR) AS SELECT 'new'",
              "CREATE SYNONYM t FOR t_g1")) {
        Dialect.execute(db, sql);
      }
      try (PreparedStatement query = reader.prepareStatement("SELECT * FROM t")) {
        ViewSwap.createView(db, "p", "t", 1, 2);
        Dialect.execute(db, "CREATE OR REPLACE SYNONYM t FOR t_g0");

        assertThat(rows(query)).containsExactly("old");
        assertThat(rows(query)).containsExactly("new");
      }
    }
  }

  private static List<String> rows(PreparedStatement query) throws SQLException {
    List<String> values = new ArrayList<>();
    try (ResultSet rows = query.executeQuery()) {
      while (rows.next()) {
        values.add(rows.getString("the value"));
      }
    }
    return values;
  }
}
