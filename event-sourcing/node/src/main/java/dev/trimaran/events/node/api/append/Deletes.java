package dev.trimaran.events.node.api.append;

import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.api.call.EventServices;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.protocol.Revisions;
import dev.trimaran.events.node.api.reply.Replies;
import dev.trimaran.events.node.write.Truncation;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.function.LongFunction;

/**
 * Deletes streams, either permanently (with a tombstone) or softly.
 *
 * <p>A soft delete hides the stream's events. It reads the stream's metadata, sets {@code $tb}
 * (truncate before) to a value above every revision, and writes the metadata back. That write
 * succeeds only if neither the stream nor its metadata has changed in the meantime. As in
 * KurrentDB, a soft delete of a stream that has neither events nor metadata fails, regardless of
 * the expected revision.
 */
public final class Deletes {

  private final EventServices services;
  private final Truncation truncation;

  public Deletes(EventServices services) {
    this.services = services;
    this.truncation = new Truncation(services.reader(), services.randomness());
  }

  public <R> void tombstone(
      String stream,
      ExpectedRevision expected,
      StreamObserver<R> observer,
      LongFunction<R> response) {
    var command =
        new EventCommand.Tombstone(
            services.clock().currentTimeMillis(),
            stream,
            expected,
            EventId.random(services.randomness()));
    Replies.send(
        services
            .writer()
            .write(command)
            .thenApply(result -> response.apply(position(stream, expected, result))),
        observer);
  }

  private static long position(String stream, ExpectedRevision expected, CommandResult result) {
    return switch (result) {
      case CommandResult.Written written -> written.position();
      case CommandResult.Refused rejected ->
          throw rejection(stream, expected, rejected.violations().getFirst().actual());
      case CommandResult.ConditionFailed _ ->
          throw Failures.invalid("a delete does not support append conditions");
    };
  }

  private static StatusRuntimeException rejection(
      String stream, ExpectedRevision expected, StreamState actual) {
    return Revisions.isDeleted(expected, actual)
        ? Failures.streamDeleted(stream)
        : Failures.wrongRevision(stream, expected, actual);
  }

  public <R> void softDelete(
      String stream,
      ExpectedRevision expected,
      StreamObserver<R> observer,
      LongFunction<R> response) {
    Replies.inBackground(
        () -> services.memory().deletion(4L * stream.length()),
        observer::onError,
        () -> {
          try {
            long position = softDelete(stream, expected);
            observer.onNext(response.apply(position));
            observer.onCompleted();
          } catch (IOException | RuntimeException e) {
            observer.onError(Failures.ofSingleResponse(e));
          }
        });
  }

  private long softDelete(String stream, ExpectedRevision expected) throws IOException {
    boolean allowsAbsent =
        expected.equals(ExpectedRevision.ANY) || expected.equals(ExpectedRevision.NO_STREAM);
    if (allowsAbsent && neverExisted(stream)) {
      throw Failures.nothingToDelete(stream, expected);
    }
    var guard = new StreamAppend(stream, expected, List.of());
    return position(
        stream,
        expected,
        truncation.write(
            services.writer(),
            guard,
            StreamMetadata.DELETED,
            services.clock().currentTimeMillis()));
  }

  /**
   * Returns whether a stream has neither events nor metadata. This node may lag behind, so it
   * catches up with the leader before it returns true.
   */
  private boolean neverExisted(String stream) throws IOException {
    if (isKnown(stream)) {
      return false;
    }
    services.awaitLatest();
    return !isKnown(stream);
  }

  private boolean isKnown(String stream) throws IOException {
    return services.reader().state(stream).kind() != StreamState.Kind.ABSENT
        || services.reader().state(StreamNames.metadataOf(stream)).kind()
            != StreamState.Kind.ABSENT;
  }
}
