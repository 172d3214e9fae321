package dev.trimaran.chaos.process.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.history.Command;
import dev.trimaran.chaos.history.HistoryRecorder;
import dev.trimaran.chaos.history.Operation;
import dev.trimaran.chaos.history.Outcome;
import dev.trimaran.chaos.process.run.OutageMeter;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.PutResponse;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.ResponseHeader;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.etcd.TxnResponse;
import dev.trimaran.testsupport.Await;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how each outcome of a call is recorded in the history. */
class RecordingClientTest {

  private static final Command PUT = new Command.Put("a", "1");
  private static final Command GET = new Command.Get("a");

  private final Scripted service = new Scripted();
  private final HistoryRecorder recorder = new HistoryRecorder(() -> 0);
  private Server server;

  @BeforeEach
  void start() throws IOException {
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(service)
            .build()
            .start();
  }

  @AfterEach
  void stop() throws InterruptedException {
    server.shutdownNow().awaitTermination();
  }

  @Test
  void anAcknowledgedPutIsOkAtItsRevision() {
    assertThat(outcome(PUT).requireAnswer().revision()).isEqualTo(7);
  }

  @Test
  void aCompareAndSetMismatchIsRecordedAsCompletedButUnsuccessful() {
    Operation swap = outcome(new Command.CompareAndSet("a", "1", "2"));
    assertThat(swap.outcome()).isEqualTo(Outcome.OK);
    assertThat(swap.requireAnswer().succeeded()).isFalse();
  }

  @Test
  void aTimeoutOrABrokenConnectionMakesAWriteIndeterminate() {
    for (Status status :
        List.of(
            Status.DEADLINE_EXCEEDED,
            Status.CANCELLED,
            Status.UNKNOWN,
            Status.UNAVAILABLE.withDescription("etcdserver: request timed out"),
            Status.UNAVAILABLE.withDescription("etcdserver: leader changed"))) {
      service.answer = status;
      assertThat(outcome(PUT).outcome()).as(status.toString()).isEqualTo(Outcome.INFO);
    }
  }

  @Test
  void aRejectedWriteIsRecordedAsFailed() {
    service.answer = Status.INVALID_ARGUMENT.withDescription("etcdserver: request is too large");
    assertThat(outcome(PUT).outcome()).isEqualTo(Outcome.FAIL);
  }

  @Test
  void aWriteThatReachedNoServerIsRecordedAsFailed() {
    int nobody = FreePorts.pick();
    // A client that retries could reach its timeout while connecting, which leaves the outcome
    // unknown.
    KvClientConfig config = config(nobody, Duration.ofSeconds(60)).withoutWaiting();
    assertThat(outcome(PUT, config).outcome()).isEqualTo(Outcome.FAIL);
  }

  @Test
  void anUnansweredReadIsRecordedAsFailed() {
    service.answer = Status.DEADLINE_EXCEEDED;
    Duration untilItGivesUp = Duration.ofMillis(600);
    assertThat(outcome(GET, config(server.getPort(), untilItGivesUp)).outcome())
        .isEqualTo(Outcome.FAIL);
  }

  private Operation outcome(Command command) {
    return outcome(command, config(server.getPort(), Await.TIMEOUT));
  }

  private static KvClientConfig config(int port, Duration timeout) {
    return KvClientConfig.of(List.of("127.0.0.1:" + port)).withTimeout(timeout);
  }

  private Operation outcome(Command command, KvClientConfig config) {
    try (RecordingClient client =
        new RecordingClient(KvClient.connect(config), recorder, new OutageMeter())) {
      client.call(1, command).join();
    }
    return recorder.history().operations().getLast();
  }

  /** Answers every call in the same way. */
  private static final class Scripted extends KVGrpc.KVImplBase {

    private static final ResponseHeader HEADER = ResponseHeader.newBuilder().setRevision(7).build();

    volatile Status answer = Status.OK;

    @Override
    public void put(PutRequest request, StreamObserver<PutResponse> to) {
      reply(PutResponse.newBuilder().setHeader(HEADER).build(), to);
    }

    @Override
    public void txn(TxnRequest request, StreamObserver<TxnResponse> to) {
      reply(TxnResponse.newBuilder().setHeader(HEADER).build(), to);
    }

    @Override
    public void range(RangeRequest request, StreamObserver<RangeResponse> to) {
      reply(RangeResponse.newBuilder().setHeader(HEADER).build(), to);
    }

    private <R> void reply(R response, StreamObserver<R> to) {
      if (answer.isOk()) {
        to.onNext(response);
        to.onCompleted();
      } else {
        to.onError(answer.asRuntimeException());
      }
    }
  }
}
