package dev.trimaran.events.examples.bank;

import dev.trimaran.events.examples.bank.AccountEvent.Deposited;
import dev.trimaran.events.examples.bank.AccountEvent.Opened;
import dev.trimaran.events.examples.bank.AccountEvent.TransferReceived;
import dev.trimaran.events.examples.bank.AccountEvent.TransferReturned;
import dev.trimaran.events.examples.bank.AccountEvent.TransferSent;
import dev.trimaran.events.examples.bank.AccountEvent.Withdrawn;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.ReadModel;
import java.sql.SQLException;

/** A read model of account statements, with one table row per statement line. */
public final class Statements {

  /** The projection. Run it with {@code projector.async(Statements.PROJECTION)}. */
  public static final Projection PROJECTION =
      Projection.named("statements")
          .schema(
              """
              CREATE TABLE {statements} (
                account VARCHAR(200) NOT NULL,
                line BIGINT NOT NULL,
                text VARCHAR(200) NOT NULL,
                cents BIGINT NOT NULL,
                PRIMARY KEY (account, line))\
              """)
          .on(AccountEvent.class, Statements::addLine);

  private Statements() {}

  private static void addLine(AccountEvent event, ReadModel db) throws SQLException {
    switch (event) {
      case Opened(String owner) -> addLine("opened by " + owner, 0, db);
      case Deposited(long cents) -> addLine("paid in", cents, db);
      case Withdrawn(long cents) -> addLine("taken out", -cents, db);
      case TransferSent(var transfer, var from, String to, long cents) ->
          addLine("to " + to, -cents, db);
      case TransferReceived(String transfer, long cents) -> addLine("from " + transfer, cents, db);
      case TransferReturned(var transfer, long cents, String reason) ->
          addLine("returned: " + reason, cents, db);
    }
  }

  private static void addLine(String text, long cents, ReadModel db) throws SQLException {
    db.update(
        "INSERT INTO {statements} VALUES (?, ?, ?, ?)",
        db.event().stream(),
        db.event().revision(),
        text,
        cents);
  }
}
