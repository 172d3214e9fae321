package dev.trimaran.cache.core.notification;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.cache.core.commands.pubsub.PubSub;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import java.util.Arrays;

/** Publishes the keyspace events that {@code notify-keyspace-events} enables. */
public final class KeyspaceEvents {

  private final PubSub pubSub;
  private EventClasses classes = EventClasses.NONE;

  public KeyspaceEvents(PubSub pubSub) {
    this.pubSub = pubSub;
  }

  public EventClasses classes() {
    return classes;
  }

  public void classes(EventClasses enabled) {
    classes = enabled;
  }

  /** Publishes the {@code new} event for a newly created key. */
  public void created(Keyspace keys, long handle) {
    if (classes.publishes(KeyEvent.NEW)) {
      View key = new View();
      key.of(keys.keyArray(handle), keys.keyOffset(handle), keys.keyLength(handle));
      publish(keys.number(), KeyEvent.NEW, "new", key);
    }
  }

  /** Publishes the {@code keymiss} event for a read of a key that does not exist. */
  public void missed(Keyspace keys, byte[] key, int offset, int length) {
    if (classes.publishes(KeyEvent.MISS)) {
      publish(keys.number(), KeyEvent.MISS, "keymiss", new View().of(key, offset, length));
    }
  }

  /** Publishes an event for a key, if its class is enabled. */
  public void publish(int database, KeyEvent kind, String event, View key) {
    if (!classes.publishes(kind) || !pubSub.wantsEvents()) {
      return;
    }
    byte[] bytes = key.copy();
    byte[] name = event.getBytes(UTF_8);
    if (classes.byKey()) {
      pubSub.publish(PubSub.Audience.EVENT, channel("__keyspace@" + database + "__:", bytes), name);
    }
    if (classes.byEvent()) {
      pubSub.publish(PubSub.Audience.EVENT, channel("__keyevent@" + database + "__:", name), bytes);
    }
  }

  private static byte[] channel(String prefix, byte[] rest) {
    byte[] head = prefix.getBytes(UTF_8);
    byte[] channel = Arrays.copyOf(head, head.length + rest.length);
    System.arraycopy(rest, 0, channel, head.length, rest.length);
    return channel;
  }
}
