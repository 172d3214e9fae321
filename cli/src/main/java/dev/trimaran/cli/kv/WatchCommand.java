package dev.trimaran.cli.kv;

import dev.trimaran.cli.connection.ConnectionOptions;
import dev.trimaran.cli.model.Converters;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.client.Watch;
import dev.trimaran.raft.client.WatchListener;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import dev.trimaran.raft.client.mvcc.Event;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran kv watch}. */
@Command(
    name = "watch",
    description = {
      "Prints changes to keys as they happen.",
      "Runs until you press Ctrl-C. With -o json, each change is printed as a separate"
          + " document. If a node fails, the watch resumes on another node."
    },
    footer = {"", "Example:", "  trimaran kv watch config/ --prefix"})
public final class WatchCommand extends ConsoleCommand {

  private static final int MAX_QUEUED_RESPONSES = 1024;

  @Mixin private final KeyRange range = new KeyRange();
  @Mixin private final ConnectionOptions connection = new ConnectionOptions();

  @Option(
      names = "--rev",
      converter = Converters.Count.class,
      paramLabel = "REV",
      description = "Revision from which to start watching (default: only new changes).")
  long revision;

  @Option(names = "--prev-kv", description = "Also print the previous value of each changed key.")
  boolean previous;

  @Option(
      names = "--max-events",
      converter = Converters.Count.class,
      paramLabel = "N",
      description = "Exit after this many events (default: no limit).")
  long maxEvents = Long.MAX_VALUE;

  /** An item passed from the network thread to the printing thread. */
  private sealed interface QueueItem {
    record Response(WatchResponse response) implements QueueItem {}

    record End(KvException reason) implements QueueItem {}
  }

  @Override
  public void run() {
    WatchCreateRequest request =
        WatchCreateRequest.newBuilder()
            .setKey(range.start())
            .setRangeEnd(range.end())
            .setStartRevision(revision)
            .setPrevKv(previous)
            .build();
    BlockingQueue<QueueItem> queue = new LinkedBlockingQueue<>(MAX_QUEUED_RESPONSES);
    try (KvClient client = connection.connect().open();
        Watch _ = client.watch(request, new QueueingListener(queue))) {
      print(queue);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void print(BlockingQueue<QueueItem> queue) throws InterruptedException {
    long remaining = maxEvents;
    while (remaining > 0 && !console().out().checkError()) {
      switch (queue.take()) {
        case QueueItem.End(KvException reason) -> throw connection.connect().error(reason);
        case QueueItem.Response(WatchResponse response) -> {
          for (Event event : response.getEventsList()) {
            if (remaining-- > 0) {
              output().result(data(event), out -> print(out, event));
            }
          }
        }
      }
    }
  }

  /**
   * Queues the responses. A full queue blocks the stream, which applies backpressure to the server.
   */
  private record QueueingListener(BlockingQueue<QueueItem> queue) implements WatchListener {

    @Override
    public void response(WatchResponse response) {
      put(new QueueItem.Response(response));
    }

    @Override
    public void ended(KvException reason) {
      put(new QueueItem.End(reason));
    }

    private void put(QueueItem item) {
      try {
        queue.put(item);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static Map<String, Object> data(Event event) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("type", event.getType().name());
    data.put("kv", Kvs.data(event.getKv()));
    if (event.hasPrevKv()) {
      data.put("prev_kv", Kvs.data(event.getPrevKv()));
    }
    return data;
  }

  private static void print(PrintStream out, Event event) {
    out.println(event.getType().name());
    if (event.hasPrevKv()) {
      Kvs.print(out, event.getPrevKv());
    }
    Kvs.print(out, event.getKv());
  }
}
