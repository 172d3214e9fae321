package dev.trimaran.client.map;

import com.google.protobuf.ByteString;
import dev.trimaran.client.api.MapWatch;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.Store;
import dev.trimaran.client.session.Worker;
import java.time.Duration;

/** A watcher on its own thread. */
record RunningWatch(MapWatcher watcher, Worker worker) implements MapWatch {
  static RunningWatch start(Maps maps, MapLayout<?, ?> layout, MapWatcher.Listener listener) {
    var watcher = new MapWatcher(maps.store, layout, listener);
    return new RunningWatch(
        watcher, maps.workers.start("watch of " + layout.prefix().toStringUtf8(), watcher));
  }

  /**
   * Waits briefly, so that on a working cluster the watch sees each later change, and a denial is
   * thrown.
   */
  void awaitFirstListing(Maps maps, ByteString prefix) {
    maps.holdWrites(prefix, watcher.firstListing);
    try {
      if (worker.await(watcher.firstListing, maps.store.timeout().dividedBy(4))
          && watcher.firstListing.isCompletedExceptionally()
          && watcher.firstListing.exceptionNow() instanceof TrimaranException e
          && (!e.isTransient()
              || (e instanceof TrimaranException.Unreachable refused && refused.isTls()))) {
        close();
        throw e;
      }
    } catch (InterruptedException e) {
      close();
      throw Store.interrupted();
    }
  }

  @Override
  public boolean awaitReady(Duration timeout) throws InterruptedException {
    return worker.await(watcher.caughtUp, timeout);
  }

  @Override
  public void close() {
    worker.close();
    watcher.firstListing.complete(false);
  }
}
