package dev.trimaran.events.node.api.group;

import dev.trimaran.events.client.persistent.ReadReq;
import dev.trimaran.events.client.persistent.ReadResp;
import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.events.core.group.GroupEvent;
import dev.trimaran.events.core.group.NackAction;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.node.api.call.EventServices;
import dev.trimaran.events.node.api.call.ReadPermission;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.protocol.Ids;
import dev.trimaran.events.node.api.read.ReadCall;
import dev.trimaran.events.node.api.reply.MeteredSender;
import dev.trimaran.events.node.api.reply.Replies;
import dev.trimaran.events.node.budget.BusyException;
import dev.trimaran.events.node.budget.Claim;
import dev.trimaran.events.node.group.GroupConnection;
import dev.trimaran.events.node.group.GroupConsumer;
import dev.trimaran.events.node.group.GroupException;
import dev.trimaran.events.node.group.GroupKey;
import dev.trimaran.events.node.group.PersistentGroups;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Handles the gRPC call of one consumer in a consumer group. The client sends its options, followed
 * by acknowledgments. The group never sends more messages than the consumer has buffer space for,
 * so a slow consumer does not block the group.
 */
final class GroupCall implements StreamObserver<ReadReq>, GroupConsumer {

  /**
   * The maximum number of acknowledgments from the client that may wait for the group to process
   * them.
   */
  private static final int MAX_QUEUED_ACKS = 64;

  /**
   * The maximum length, in characters, of the reason stored with a parked (dead-letter) message.
   */
  private static final int MAX_REASON_LENGTH = 1_000;

  private static final long ID_BYTES = 40;

  /** An acknowledgment with up to this many IDs is accepted however little memory is free. */
  private static final int MAX_FREE_IDS = 100;

  private final EventServices services;
  private final PersistentGroups groups;
  private final ServerCallStreamObserver<ReadResp> out;
  private final MeteredSender<ReadResp> sender;

  /** The memory of the consumer and of its queued acknowledgments. */
  private final Claim memory;

  private final Identity identity;
  private final ReadPermission readPermission = ReadPermission.KEY.get();
  private final AtomicBoolean closed = new AtomicBoolean();

  // These fields are set while the options are processed. That happens before the group sends any
  // event and before this handler receives the client's next message.
  private volatile GroupKey key = new GroupKey("", "");
  private volatile boolean structured;
  private volatile @Nullable GroupConnection connection;

  /** Creates the handler. gRPC requires this to happen before the service method returns. */
  GroupCall(
      EventServices services,
      PersistentGroups groups,
      ServerCallStreamObserver<ReadResp> out,
      Identity identity) {
    this.services = services;
    this.groups = groups;
    this.out = out;
    this.identity = identity;
    out.disableAutoRequest();
    this.memory = services.memory().subscribers().newClaim();
    this.sender = new MeteredSender<>(out, services.memory(), this::onDisconnected);
    out.request(1);
  }

  // ---- messages from the client

  @Override
  public void onNext(ReadReq request) {
    try {
      switch (request.getContentCase()) {
        case OPTIONS -> options(request.getOptions());
        case ACK -> ack(request.getAck().getIdsList());
        case NACK -> nack(request.getNack());
        case CONTENT_NOT_SET -> throw Failures.invalid("the message is empty");
      }
    } catch (StatusRuntimeException | BusyException e) {
      reject(Failures.of(e));
    }
  }

  /**
   * Disconnects the consumer from the group, and fails the call once the group has stopped sending.
   */
  private void reject(StatusRuntimeException failure) {
    GroupConnection connected = connection;
    if (connected == null) {
      fail(failure);
    } else {
      connected.disconnect(() -> fail(failure));
    }
  }

  private void options(ReadReq.Options options) {
    if (!key.name().isEmpty()) {
      throw Failures.invalid("options must be sent only once");
    }
    key =
        switch (options.getStreamOptionCase()) {
          case STREAM_IDENTIFIER ->
              GroupOptions.key(
                  options.getStreamIdentifier(), options.getGroupName(), services.limits());
          case ALL -> GroupOptions.all(options.getGroupName());
          case STREAMOPTION_NOT_SET ->
              throw Failures.invalid("the options must specify a stream or $all");
        };
    structured =
        switch (options.getUuidOption().getContentCase()) {
          case STRUCTURED -> true;
          case STRING -> false;
          case CONTENT_NOT_SET -> throw Failures.invalid("the options must specify a UUID format");
        };
    int buffer = options.getBufferSize();
    if (buffer <= 0) {
      throw Failures.invalid("the buffer size must be at least 1");
    }
    // Connect on another thread, because connect() blocks while a newly elected leader is starting
    // its groups.
    Replies.inBackground(
        () -> services.memory().task(2L * key.id().length()), this::fail, () -> connect(buffer));
  }

  private void connect(int buffer) {
    try {
      try (Claim admitted =
          services.memory().subscriber(groups.consumerBytes(key) + 2L * key.id().length())) {
        memory.add(admitted.bytes());
      }
      connection = groups.connect(key, buffer, this);
      if (closed.get()) {
        onDisconnected();
      } else {
        out.request(MAX_QUEUED_ACKS);
      }
    } catch (GroupException e) {
      fail(Failures.of(e, services.cluster().leader()));
    } catch (BusyException e) {
      fail(Failures.of(e));
    }
  }

  private void nack(ReadReq.Nack nack) {
    NackAction action =
        switch (nack.getAction()) {
          case Unknown, Retry, UNRECOGNIZED -> NackAction.RETRY;
          case Park -> NackAction.PARK;
          case Skip -> NackAction.SKIP;
          case Stop -> NackAction.STOP;
        };
    String reason = nack.getReason();
    if (reason.length() > MAX_REASON_LENGTH) {
      reason = reason.substring(0, MAX_REASON_LENGTH);
    }
    Runnable done = enqueue(nack.getIdsCount());
    connected().nack(ids(nack.getIdsList()), action, reason, done);
  }

  private void ack(List<UUID> ids) {
    Runnable done = enqueue(ids.size());
    connected().ack(ids(ids), done);
  }

  /** Reserves memory for an acknowledgment, and returns what to run when it has been processed. */
  private Runnable enqueue(int ids) {
    if (ids <= MAX_FREE_IDS) {
      return this::requestNext;
    }
    memory.reserve(ids * ID_BYTES);
    return () -> {
      memory.release(ids * ID_BYTES);
      requestNext();
    };
  }

  private GroupConnection connected() {
    GroupConnection connected = connection;
    if (connected == null) {
      throw Failures.invalid("options must be sent first");
    }
    return connected;
  }

  private static List<EventId> ids(List<UUID> ids) {
    return ids.stream().map(Ids::read).toList();
  }

  private void requestNext() {
    out.request(1);
  }

  @Override
  public void onError(Throwable cancelled) {
    onDisconnected();
  }

  @Override
  public void onCompleted() {
    GroupConnection connected = connection;
    if (connected == null) {
      complete();
    } else {
      connected.disconnect(this::complete);
    }
  }

  private void complete() {
    if (closed.compareAndSet(false, true)) {
      memory.close();
      sender.complete();
    }
  }

  private void onDisconnected() {
    closed.set(true);
    memory.close();
    GroupConnection connected = connection;
    if (connected != null) {
      connected.disconnect(() -> {});
    }
  }

  // ---- messages from the group

  @Override
  public Identity identity() {
    return identity;
  }

  @Override
  public void accepted() {
    sender.confirm(
        ReadResp.newBuilder()
            .setSubscriptionConfirmation(
                ReadResp.SubscriptionConfirmation.newBuilder().setSubscriptionId(key.id()))
            .build());
  }

  @Override
  public boolean tryEvent(GroupEvent event, int retries) throws IOException {
    ReadResp response = response(event, retries);
    return sender.trySend(response, response.getSerializedSize());
  }

  @Override
  public void awaitReady() throws InterruptedException {
    sender.awaitReady();
  }

  @Override
  public void event(GroupEvent event, int retries, Runnable onSending)
      throws IOException, InterruptedException {
    ReadResp response = response(event, retries);
    sender.send(response, response.getSerializedSize(), onSending);
  }

  @Override
  public void failed(Exception failure) {
    fail(Failures.of(failure));
  }

  private ReadResp response(GroupEvent event, int retries) throws IOException {
    return GroupMessages.event(isReadable(event) ? event : event.unresolved(), retries, structured);
  }

  /**
   * Returns whether this consumer may read the event that a link points to. A consumer of {@code
   * $all} may follow links into any stream except those that contain user passwords.
   */
  private boolean isReadable(GroupEvent event) throws IOException {
    RecordedEvent target = event.event();
    return target == null
        || event.link() == null
        || key.readsAll() && !StreamNames.isUserStream(target.stream())
        || target.stream().equals(key.stream())
        || readPermission.allows(target.stream());
  }

  @Override
  public void ended(CloseReason end) {
    fail(
        switch (end) {
          case REJECTED -> Failures.tooManyConsumers(key);
          case DROPPED -> Failures.groupDropped(key);
          case LEADERSHIP_LOST -> ReadCall.leaderChanged();
        });
  }

  private void fail(StatusRuntimeException failure) {
    if (closed.compareAndSet(false, true)) {
      try {
        sender.fail(failure);
      } catch (IllegalStateException e) {
        onDisconnected();
      }
    }
  }
}
