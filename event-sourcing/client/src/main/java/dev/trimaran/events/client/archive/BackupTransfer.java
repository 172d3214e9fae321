package dev.trimaran.events.client.archive;

import dev.trimaran.events.client.backup.Entries;
import dev.trimaran.events.client.backup.Goal;
import dev.trimaran.events.client.backup.ReadLogReq;
import dev.trimaran.events.client.backup.ReadLogResp;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * Transfers the missing entries of a backup from a node. After an interruption run it again with
 * the same writer, and with this or another node: it continues after the last received entry.
 */
public final class BackupTransfer {

  /** Receives the progress. */
  @FunctionalInterface
  public interface Progress {
    void received(long lastIndex, long goalIndex);
  }

  private final BackupWriter writer;
  private final Progress progress;

  public BackupTransfer(BackupWriter writer, Progress progress) {
    this.writer = writer;
    this.progress = progress;
  }

  /**
   * Runs to the end. The backup is complete and durable when this returns.
   *
   * @param node the call {@code Backup.Read}; its exceptions are passed on
   * @return the position that the next event gets after the backup
   */
  public long run(Function<ReadLogReq, Iterator<ReadLogResp>> node) throws IOException {
    var resume = com.google.protobuf.ByteString.copyFrom(writer.resume());
    Iterator<ReadLogResp> answers = node.apply(ReadLogReq.newBuilder().setResume(resume).build());
    if (!answers.hasNext()) {
      throw new IOException("the node sent no backup");
    }
    Goal goal = answers.next().getGoal();
    while (answers.hasNext()) {
      ReadLogResp answer = answers.next();
      if (answer.hasGoal()) {
        goal = answer.getGoal(); // a scavenge began meanwhile, so more entries follow
        continue;
      }
      Entries page = answer.getEntries();
      writer.add(goal.getClusterId(), entries(page), page.getResume().toByteArray());
      progress.received(writer.lastIndex(), goal.getLastIndex());
    }
    if (writer.lastIndex() != goal.getLastIndex()) {
      throw new IOException(
          String.format(
              Locale.ROOT,
              "the node stopped sending at entry %d of %d",
              writer.lastIndex(),
              goal.getLastIndex()));
    }
    if (goal.getLastIndex() > 0) {
      writer.finish(goal.getClusterId(), goal.getNextPosition());
    }
    return goal.getNextPosition();
  }

  private static List<ArchivedEntry> entries(Entries page) {
    return page.getEntriesList().stream()
        .map(entry ->
            new ArchivedEntry(
                entry.getIndex(), entry.getTerm(), entry.getKind(), entry.getData().toByteArray()))
        .toList();
  }
}
