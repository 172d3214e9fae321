package dev.trimaran.cli.stream;

import dev.trimaran.cli.output.Confirmation;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.toolkit.limits.ErasureNotices;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code trimaran stream forget}. */
@Command(
    name = "forget",
    description = {
      "Permanently erases the personal data of one person (a data subject).",
      "Deletes the key with which that person's data is encrypted (crypto-shredding)."
          + " The data can no longer be read in this cluster or in any backup, except with an"
          + " earlier key export or copy of a data directory. Projections with a rule for erasures"
          + " are notified, even if the subject has no data. Other copies are not erased.",
      "With --db, the events' data is removed from their rows. It remains in backups, and on disk"
          + " until PostgreSQL vacuums the table."
    },
    footer = {"", "Example:", "  trimaran stream forget customer-42"})
final class ForgetCommand extends ConsoleCommand {

  @Mixin private final EventOptions connection = new EventOptions();
  @Mixin private final PostgresOption postgres = new PostgresOption();
  @Mixin private final Confirmation confirmation = new Confirmation();

  @Parameters(
      paramLabel = "SUBJECT",
      description =
          "ID of the person whose data to erase. This is the value of the $subject field in the"
              + " metadata of that person's events.")
  String subject = "";

  @Override
  public void run() {
    confirmation.require(console(), "All data of '" + subject + "' will be erased permanently.");
    boolean forgotten =
        postgres.isSet() ? postgres.call(log -> log.forget(subject)) : forgetInStore();
    if (!forgotten) {
      throw TrimaranException.wrongState(
          "NO_SUBJECT",
          "the subject '"
              + subject
              + "' has "
              + (postgres.isSet() ? "no events" : "no encryption key")
              + ": it never had data or has already been erased. Projections were notified anyway",
          "");
    }
    output().result(Map.of("subject", subject, "forgotten", true), "OK");
  }

  private boolean forgetInStore() {
    var store = connection.connect();
    boolean hadKey = store.executeWrite(client -> client.forget(subject));
    try (EventLog log = store.log()) {
      ErasureNotices.append(log, subject);
    } catch (EventLogException e) {
      throw TrimaranException.failed("FAILED", String.valueOf(e.getMessage()), "");
    }
    return hadKey;
  }
}
