package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import java.util.concurrent.CountDownLatch;

/** A log that returns its first page of events only when a test releases it. */
final class PausingLog extends ForwardingEventLog {

  private final CountDownLatch paused = new CountDownLatch(1);
  private final CountDownLatch resumed = new CountDownLatch(1);

  PausingLog(EventLog log) {
    super(log);
  }

  void awaitPaused() throws InterruptedException {
    paused.await();
  }

  void resume() {
    resumed.countDown();
  }

  @Override
  public Page read(Read read) {
    Page page = super.read(read);
    paused.countDown();
    try {
      resumed.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return page;
  }
}
