package dev.trimaran.events.node.api.append;

import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.streams.AppendReq;
import dev.trimaran.events.client.streams.AppendResp;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.node.api.call.EventServices;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.protocol.Positions;
import dev.trimaran.events.node.api.protocol.ProposedMessages;
import dev.trimaran.events.node.api.protocol.Revisions;
import dev.trimaran.events.node.api.reply.Replies;
import dev.trimaran.events.node.budget.BusyException;
import dev.trimaran.events.node.budget.PendingAppend;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handles one {@code Streams.Append} call. The client sends options with the expected revision,
 * followed by events. A revision mismatch is returned as a normal response, not as an error.
 */
public final class AppendCall implements StreamObserver<AppendReq> {

  private static final Empty EMPTY = Empty.getDefaultInstance();

  private final EventServices services;
  private final StreamObserver<AppendResp> observer;
  private final EventBatch batch;
  private final PendingAppend memory;
  private @Nullable String stream;
  private ExpectedRevision expected = ExpectedRevision.ANY;
  private boolean closed;

  public AppendCall(EventServices services, StreamObserver<AppendResp> observer) {
    this.services = services;
    this.memory = services.memory().newAppend();
    this.observer = observer;
    this.batch = new EventBatch(services.limits(), memory);
  }

  @Override
  public synchronized void onNext(AppendReq request) {
    if (closed) {
      return;
    }
    try {
      switch (request.getContentCase()) {
        case OPTIONS -> options(request.getOptions());
        case PROPOSED_MESSAGE -> message(request.getProposedMessage());
        case CONTENT_NOT_SET ->
            throw Failures.invalid("the message contains neither options nor an event");
      }
      memory.awaitClient(this::fail);
    } catch (StatusRuntimeException | BusyException e) {
      fail(e);
    }
  }

  private void options(AppendReq.Options options) {
    if (stream != null) {
      throw Failures.invalid("options must be sent only once");
    }
    stream = ProposedMessages.stream(options.getStreamIdentifier(), services.limits());
    memory.reserve(2L * stream.length());
    expected =
        Revisions.expected(
            options.getExpectedStreamRevisionCase().getNumber(), options.getRevision());
  }

  private void message(AppendReq.ProposedMessage message) {
    if (stream == null) {
      throw Failures.invalid("options must be sent before events");
    }
    batch.add(
        message.getId(), message.getMetadataMap(), message.getCustomMetadata(), message.getData());
  }

  @Override
  public synchronized void onCompleted() {
    String name = stream;
    if (closed) {
      return;
    }
    if (name == null) {
      fail(Failures.invalid("options are missing"));
      return;
    }
    var write = new StreamAppend(name, expected, batch.events());
    var command =
        new EventCommand.Append(services.clock().currentTimeMillis(), List.of(write), null);
    closed = true;
    batch.clear();
    Replies.send(
        memory
            .write(() -> services.writer().write(command))
            .thenApply(result -> response(write, result)),
        observer);
  }

  private static AppendResp response(StreamAppend write, CommandResult result) {
    return switch (result) {
      case CommandResult.Written written -> success(write, written);
      case CommandResult.Refused rejected -> wrongVersion(rejected.violations().getFirst());
      case CommandResult.ConditionFailed _ ->
          throw Failures.invalid("this call does not support append conditions");
    };
  }

  private static AppendResp success(StreamAppend write, CommandResult.Written written) {
    var success = AppendResp.Success.newBuilder();
    long last = written.written().getFirst().last();
    if (last < 0) {
      success.setNoStream(EMPTY);
    } else {
      success.setCurrentRevision(last);
    }
    if (write.events().isEmpty()) {
      success.setNoPosition(EMPTY);
    } else {
      success.setPosition(
          AppendResp.Position.newBuilder()
              .setCommitPosition(Positions.toClient(written.position()))
              .setPreparePosition(Positions.toClient(written.position())));
    }
    return AppendResp.newBuilder().setSuccess(success).build();
  }

  private static AppendResp wrongVersion(CommandResult.Violation violation) {
    if (Revisions.isDeleted(violation.expected(), violation.actual())) {
      throw Failures.streamDeleted(violation.stream());
    }
    var wrongVersion = AppendResp.WrongExpectedVersion.newBuilder();
    long actual = violation.actual().revision();
    if (actual < 0) {
      wrongVersion.setCurrentNoStream(EMPTY).setNoStream2060(EMPTY);
    } else {
      wrongVersion.setCurrentRevision(actual).setCurrentRevision2060(actual);
    }
    switch (violation.expected()) {
      case ExpectedRevision.Any _ -> wrongVersion.setExpectedAny(EMPTY).setAny2060(EMPTY);
      case ExpectedRevision.NoStream _ -> wrongVersion.setExpectedNoStream(EMPTY);
      case ExpectedRevision.StreamExists _ ->
          wrongVersion.setExpectedStreamExists(EMPTY).setStreamExists2060(EMPTY);
      case ExpectedRevision.SoftDeleted _ ->
          throw Failures.invalid("an append cannot expect a deleted stream");
      case ExpectedRevision.Tombstoned _ ->
          throw Failures.invalid("an append cannot expect a deleted stream");
      case ExpectedRevision.Exactly(long revision) ->
          wrongVersion.setExpectedRevision(revision).setExpectedRevision2060(revision);
    }
    return AppendResp.newBuilder().setWrongExpectedVersion(wrongVersion).build();
  }

  private synchronized void fail(RuntimeException failure) {
    if (closed) {
      return;
    }
    closed = true;
    batch.clear();
    memory.abandon();
    observer.onError(Failures.ofSingleResponse(failure));
  }

  @Override
  public synchronized void onError(Throwable cancelled) {
    closed = true;
    memory.abandon();
  }
}
