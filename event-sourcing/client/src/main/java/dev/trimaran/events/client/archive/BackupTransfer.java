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
 * Brings a backup up to date by downloading the missing log entries from a node. If the transfer is
 * interrupted, call {@link #run} again, with the same node or a different one. The transfer resumes
 * after the last entry that was received.
 */
public final class BackupTransfer {

  /** Receives progress updates. */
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
   * Runs the transfer to completion. When this method returns, the backup is complete and durable.
   *
   * @param node performs the {@code Backup.Read} call; its exceptions are propagated
   * @return the position that follows the last event in the backup
   */
  public long run(Function<ReadLogReq, Iterator<ReadLogResp>> node) throws IOException {
    var resume = com.google.protobuf.ByteString.copyFrom(writer.resume());
    Iterator<ReadLogResp> responses = node.apply(ReadLogReq.newBuilder().setResume(resume).build());
    if (!responses.hasNext()) {
      throw new IOException("the node sent no backup");
    }
    Goal goal = responses.next().getGoal();
    while (responses.hasNext()) {
      ReadLogResp response = responses.next();
      if (response.hasGoal()) {
        goal = response.getGoal(); // the node extended the backup, so more entries follow
        continue;
      }
      Entries page = response.getEntries();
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
