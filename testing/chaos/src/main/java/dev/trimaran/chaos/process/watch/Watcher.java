package dev.trimaran.chaos.process.watch;

import dev.trimaran.chaos.process.cluster.Connector;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchGrpc;
import dev.trimaran.raft.client.etcd.WatchProgressRequest;
import dev.trimaran.raft.client.etcd.WatchRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Follows the keys on one node after another until its thread is interrupted. It sometimes stays
 * away, so that it resumes just before, at and behind the compacted revision.
 */
final class Watcher implements Runnable {

  private static final Duration VISIT = Duration.ofSeconds(2);
  private static final int MAX_ABSENCE_MS = 1000;
  private static final int MAX_RESPONSES_BETWEEN_PROGRESS_REQUESTS = 20;

  private static final WatchRequest PROGRESS =
      WatchRequest.newBuilder()
          .setProgressRequest(WatchProgressRequest.getDefaultInstance())
          .build();

  final Mirror mirror = new Mirror();

  private final Supplier<List<String>> endpoints;
  private final Connector connector;
  private final Consumer<WatchResponse> observer;
  private final Random random;

  Watcher(
      Supplier<List<String>> endpoints,
      Connector connector,
      Consumer<WatchResponse> observer,
      long seed) {
    this.endpoints = endpoints;
    this.connector = connector;
    this.observer = observer;
    random = new Random(seed);
  }

  @Override
  public void run() {
    try {
      while (true) {
        List<String> all = endpoints.get();
        visit(all.get(random.nextInt(all.size())));
        Thread.sleep(random.nextInt(random.nextBoolean() ? MAX_ABSENCE_MS : 50));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void visit(String endpoint) throws InterruptedException {
    ManagedChannel channel = connector.grpc(endpoint).build();
    try {
      list(channel);
      follow(channel);
    } catch (StatusException e) {
      // The visit is over, or the node is down. The next node must continue without a gap.
    } finally {
      channel.shutdownNow();
    }
  }

  private void list(ManagedChannel channel) throws StatusException {
    long revision = mirror.revision();
    try {
      RangeResponse list =
          KVGrpc.newBlockingV2Stub(channel)
              .withDeadlineAfter(VISIT)
              .range(WatchedKeys.all().setRevision(revision).build());
      mirror.listed(revision == 0 ? list.getHeader().getRevision() : revision, list.getKvsList());
    } catch (StatusException e) {
      // The revision is compacted, but the next one may be the first that is kept.
      if (revision == 0 || e.getStatus().getCode() != Status.Code.OUT_OF_RANGE) {
        throw e;
      }
    }
  }

  private void follow(ManagedChannel channel) throws StatusException, InterruptedException {
    BlockingClientCall<WatchRequest, WatchResponse> call =
        WatchGrpc.newBlockingV2Stub(channel)
            .withDeadlineAfter(VISIT.toMillis(), TimeUnit.MILLISECONDS)
            .watch();
    var create =
        WatchCreateRequest.newBuilder()
            .setKey(WatchedKeys.all().getKey())
            .setRangeEnd(WatchedKeys.all().getRangeEnd())
            .setStartRevision(mirror.revision() + 1)
            .setPrevKv(true);
    call.write(WatchRequest.newBuilder().setCreateRequest(create).build());
    for (WatchResponse next = call.read(); next != null; next = call.read()) {
      mirror.received(next);
      observer.accept(next);
      if (next.getCanceled() || next.getCompactRevision() != 0) {
        return;
      }
      if (next.getCreated() || random.nextInt(MAX_RESPONSES_BETWEEN_PROGRESS_REQUESTS) == 0) {
        call.write(PROGRESS);
      }
    }
  }
}
