package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import java.time.Duration;
import java.util.List;
import org.springframework.jdbc.datasource.ConnectionHolder;

/**
 * Uses a transaction's connection until the transaction has ended, and the log's own connections
 * afterward.
 */
record JoinedLog(
    PostgresEventLog log, ConnectionHolder holder, TransactionPhases.Transaction transaction)
    implements EventLog {

  private EventLog reader() {
    return transaction.hasEnded() ? log : log.inTransaction(holder.getConnection());
  }

  private EventLog writer() {
    if (!transaction.hasEnded()) {
      transaction.flushEntities();
    }
    return reader();
  }

  @Override
  public AppendResult append(Append append) {
    return writer().append(append);
  }

  @Override
  public AppendResult delete(String stream, ExpectedRevision expected) {
    return writer().delete(stream, expected);
  }

  @Override
  public void truncate(String stream, long before) {
    writer().truncate(stream, before);
  }

  @Override
  public boolean forget(String subject) {
    return writer().forget(subject);
  }

  @Override
  public boolean eraseAs(String subject, List<Long> positions) {
    return writer().eraseAs(subject, positions);
  }

  @Override
  public void checkCanAwait(long position) {
    log.checkCanAwait(position);
  }

  @Override
  public Page read(Read read) {
    return reader().read(read);
  }

  @Override
  public boolean awaitBeyond(long position, Duration timeout) throws InterruptedException {
    return reader().awaitBeyond(position, timeout);
  }

  @Override
  public void close() {}
}
