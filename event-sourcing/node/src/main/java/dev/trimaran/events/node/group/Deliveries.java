package dev.trimaran.events.node.group;

import dev.trimaran.events.core.group.GroupEffect;
import dev.trimaran.events.core.group.GroupEvent;
import dev.trimaran.events.core.group.GroupInput;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.node.budget.Budget;
import dev.trimaran.events.node.budget.Claim;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends a group's messages to one consumer, in order. A cached event is normally sent on the
 * group's thread. Any other delivery is deferred to a thread that may wait for the consumer, for
 * memory and for the disk, and that holds only one event at a time.
 */
final class Deliveries {

  final GroupConsumer consumer;

  private final GroupSource source;
  private final GroupMemory memory;
  private final Budget pages;
  private final Consumer<GroupInput> group;
  private final LinkedHashMap<EventId, GroupEffect.Deliver> deferred = new LinkedHashMap<>();

  /** Whether a thread sends the deferred messages. Only the group's thread sets it to true. */
  private volatile boolean sending;

  private volatile boolean closed;

  Deliveries(
      GroupConsumer consumer,
      GroupSource source,
      GroupMemory memory,
      Budget pages,
      Consumer<GroupInput> group) {
    this.consumer = consumer;
    this.source = source;
    this.memory = memory;
    this.pages = pages;
    this.group = group;
  }

  /** Sends a message and returns true, or defers it and returns false. */
  boolean deliver(GroupEffect.Deliver delivery) {
    GroupEvent event = sending ? null : memory.find(delivery.event());
    try {
      if (event != null && consumer.tryEvent(event, delivery.retries())) {
        memory.remove(event);
        return true;
      }
      defer(delivery);
    } catch (IOException | RuntimeException e) {
      consumer.failed(e);
    }
    return false;
  }

  synchronized void recall(EventId id) {
    deferred.remove(id);
  }

  synchronized void close() {
    closed = true;
    deferred.clear();
  }

  private synchronized void defer(GroupEffect.Deliver delivery) {
    deferred.put(delivery.event().id(), delivery);
    if (!sending) {
      sending = true;
      Thread.ofVirtual().name("group-deliveries").start(this::run);
    }
  }

  private synchronized GroupEffect.@Nullable Deliver next() {
    sending = !deferred.isEmpty();
    return sending ? deferred.pollFirstEntry().getValue() : null;
  }

  private void run() {
    try {
      while (true) {
        consumer.awaitReady();
        GroupEffect.Deliver delivery = next();
        if (delivery == null) {
          return;
        }
        send(delivery);
      }
    } catch (IOException | InterruptedException | RuntimeException e) {
      if (!closed) {
        consumer.failed(e);
      }
    }
  }

  private void send(GroupEffect.Deliver delivery) throws IOException, InterruptedException {
    GroupEvent header = delivery.event();
    try (Claim claim = pages.newClaim()) {
      Optional<GroupEvent> event =
          claim.read(1, _ -> load(header), found -> found.orElse(header).bytes(), () -> closed);
      memory.remove(header);
      if (event.isPresent()) {
        var sent = new GroupInput.Sent(delivery.consumer(), header.id());
        consumer.event(event.get(), delivery.retries(), () -> group.accept(sent));
      } else {
        // The event has been removed since the group read it, so a restarted group would skip it
        // too.
        group.accept(new GroupInput.Ack(delivery.consumer(), List.of(header.id())));
      }
    }
  }

  private Optional<GroupEvent> load(GroupEvent header) throws IOException {
    GroupEvent cached = memory.find(header);
    return cached == null ? source.readAgain(header) : Optional.of(cached);
  }
}
