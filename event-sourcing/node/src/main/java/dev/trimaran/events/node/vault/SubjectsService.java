package dev.trimaran.events.node.vault;

import com.google.protobuf.ByteString;
import dev.trimaran.events.client.subjects.ExportReq;
import dev.trimaran.events.client.subjects.ForgetReq;
import dev.trimaran.events.client.subjects.ForgetResp;
import dev.trimaran.events.client.subjects.ImportResp;
import dev.trimaran.events.client.subjects.SubjectKey;
import dev.trimaran.events.client.subjects.SubjectsGrpc;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.reply.FlowControlledSender;
import dev.trimaran.events.node.log.EventLogFailures;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The gRPC service that manages the encryption keys for personal data. Each data subject (a person)
 * has a separate key. The service erases a subject's data by deleting that key. It also exports and
 * imports the keys for backups. Only administrators may call it.
 */
public final class SubjectsService extends SubjectsGrpc.SubjectsImplBase {

  private static final Logger LOG = LoggerFactory.getLogger(SubjectsService.class);

  /** The maximum number of imported keys that are waiting to be committed. */
  private static final int MAX_IN_FLIGHT = 256;

  private final @Nullable Vault vault;

  /**
   * Creates the service.
   *
   * @param vault the key store, or null if there is no master key
   */
  public SubjectsService(@Nullable Vault vault) {
    this.vault = vault;
  }

  private Vault vault() {
    if (vault == null) {
      throw Status.FAILED_PRECONDITION
          .withDescription(
              "this event store does not encrypt personal data; start its nodes with"
                  + " --events-master-key-file, or give an embedded store a master key file")
          .asRuntimeException();
    }
    return vault;
  }

  @Override
  public void forget(ForgetReq request, StreamObserver<ForgetResp> observer) {
    try {
      boolean erased = vault().erase(request.getSubject()).join();
      LOG.info(
          "erased a data subject on request; {}", erased ? "its key was deleted" : "it had no key");
      observer.onNext(ForgetResp.newBuilder().setForgotten(erased).build());
      observer.onCompleted();
    } catch (RuntimeException e) {
      observer.onError(EventLogFailures.forAppend(e));
    }
  }

  @Override
  public void export(ExportReq request, StreamObserver<SubjectKey> observer) {
    var out = new FlowControlledSender<SubjectKey>((ServerCallStreamObserver<SubjectKey>) observer);
    Thread.ofVirtual().name("keys").start(() -> export(request, out));
  }

  private void export(ExportReq request, FlowControlledSender<SubjectKey> out) {
    try {
      Vault keys = vault();
      send(keys.export(), out);
      if (request.getForgotten()) {
        for (String subject : keys.erasedSubjects()) {
          out.send(SubjectKey.newBuilder().setSubject(subject).build());
        }
      }
      out.complete();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      out.fail(Status.UNAVAILABLE.withDescription("the node is stopping").asRuntimeException());
    } catch (RuntimeException e) {
      out.fail(Failures.of(e));
    }
  }

  static void send(
      Iterable<Map.Entry<String, WrappedKey>> keys, FlowControlledSender<SubjectKey> out)
      throws InterruptedException {
    for (Map.Entry<String, WrappedKey> entry : keys) {
      out.send(message(entry));
    }
  }

  static WrappedKey wrappedKey(SubjectKey message) {
    KeyId id = new KeyId(message.getIdMost(), message.getIdLeast());
    return new WrappedKey(id, message.getWrapped().toByteArray());
  }

  static SubjectKey message(Map.Entry<String, WrappedKey> entry) {
    WrappedKey key = entry.getValue();
    return SubjectKey.newBuilder()
        .setSubject(entry.getKey())
        .setIdMost(key.id().high())
        .setIdLeast(key.id().low())
        .setWrapped(ByteString.copyFrom(key.bytes()))
        .build();
  }

  @Override
  public StreamObserver<SubjectKey> import_(StreamObserver<ImportResp> observer) {
    return new KeyImport(observer);
  }

  /** Receives keys and imports them. */
  private final class KeyImport implements StreamObserver<SubjectKey> {

    private final StreamObserver<ImportResp> observer;
    private final List<CompletableFuture<Boolean>> inFlight = new ArrayList<>();
    private final ImportResp.Builder counts = ImportResp.newBuilder();
    private boolean closed;

    KeyImport(StreamObserver<ImportResp> observer) {
      this.observer = observer;
    }

    @Override
    public void onNext(SubjectKey message) {
      if (closed) {
        return;
      }
      try {
        inFlight.add(vault().importKey(message.getSubject(), wrappedKey(message)));
        if (inFlight.size() == MAX_IN_FLIGHT) {
          awaitInFlight();
        }
      } catch (IOException e) {
        fail(Failures.invalid(String.valueOf(e.getMessage())));
      } catch (RuntimeException e) {
        fail(Failures.of(e));
      }
    }

    private void awaitInFlight() {
      for (CompletableFuture<Boolean> future : inFlight) {
        if (future.join()) {
          counts.setTaken(counts.getTaken() + 1);
        } else {
          counts.setLeftOut(counts.getLeftOut() + 1);
        }
      }
      inFlight.clear();
    }

    private void fail(Throwable failure) {
      closed = true;
      observer.onError(failure);
    }

    @Override
    public void onError(Throwable failure) {
      closed = true; // the client disconnected; keys that it already sent are kept
    }

    @Override
    public void onCompleted() {
      if (closed) {
        return;
      }
      try {
        awaitInFlight();
        observer.onNext(counts.build());
        observer.onCompleted();
      } catch (RuntimeException e) {
        fail(Failures.of(e));
      }
    }
  }
}
