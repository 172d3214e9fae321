package dev.trimaran.events.toolkit.process.steps;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.StreamAppend;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The log of a lease holder's steps and commands. Each append includes the {@code
 * WorkerLease.fence}, so a former holder cannot store a command that its successor has rejected or
 * skipped.
 */
public record FencedLog(EventLog log, StreamAppend fence) implements EventLog {

  /** Throws {@link LostSteps} if another holder has taken the lease. */
  @Override
  public AppendResult append(Append append) {
    int size = append.writes().size();
    List<StreamAppend> writes = new ArrayList<>(append.writes());
    writes.add(fence);
    return switch (log.append(new Append(writes, append.condition()))) {
      case AppendResult.Written(var revisions, long position, boolean repeated) ->
          new AppendResult.Written(revisions.stream().limit(size).toList(), position, repeated);
      case AppendResult.Refused(var violations)
          when violations.stream().anyMatch(violation -> violation.write() == size) ->
          throw new LostSteps();
      case AppendResult other -> other;
    };
  }

  @Override
  public Page read(Read read) {
    return log.read(read);
  }

  @Override
  public AppendResult delete(String stream, ExpectedRevision expected) {
    return log.delete(stream, expected);
  }

  @Override
  public void truncate(String stream, long before) {
    log.truncate(stream, before);
  }

  @Override
  public boolean awaitBeyond(long position, Duration timeout) throws InterruptedException {
    return log.awaitBeyond(position, timeout);
  }

  @Override
  public void close() {}
}
