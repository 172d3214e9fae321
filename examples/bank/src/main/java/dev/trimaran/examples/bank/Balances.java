package dev.trimaran.examples.bank;

import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.ReadModel;
import dev.trimaran.examples.bank.Account.Deposited;
import dev.trimaran.examples.bank.Account.Opened;
import dev.trimaran.examples.bank.Account.Withdrawn;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;

/** A read model: a SQL table with the owner and balance of each account, built from the events. */
final class Balances {

  record Balance(String owner, long cents) {}

  static final Projection PROJECTION =
      Projection.named("bank_balances")
          .schema("CREATE TABLE {bank_balances} (id TEXT PRIMARY KEY, owner TEXT, cents BIGINT)")
          .on(Opened.class, (event, db) -> insert(db, event.owner()))
          .on(Deposited.class, (event, db) -> add(db, event.cents()))
          .on(Withdrawn.class, (event, db) -> add(db, -event.cents()));

  private Balances() {}

  private static void insert(ReadModel db, String owner) throws SQLException {
    db.update("INSERT INTO {bank_balances} VALUES (?, ?, 0)", db.event().stream(), owner);
  }

  private static void add(ReadModel db, long cents) throws SQLException {
    String account = db.event().stream();
    db.update("UPDATE {bank_balances} SET cents = cents + ? WHERE id = ?", cents, account);
  }

  static Optional<Balance> find(DataSource database, String account) throws SQLException {
    try (var db = database.getConnection();
        var query = db.prepareStatement("SELECT owner, cents FROM bank_balances WHERE id = ?")) {
      query.setString(1, account);
      var row = query.executeQuery();
      return row.next()
          ? Optional.of(new Balance(row.getString("owner"), row.getLong("cents")))
          : Optional.empty();
    }
  }
}
