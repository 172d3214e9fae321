package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.link.Link;
import dev.trimaran.cache.cluster.model.WireReader;

/** A control message on the client link. Each record reads the body that {@link #send} writes. */
sealed interface ClientMessage {

  /** A client has disconnected, so its proxy can be closed. */
  record Close(long clientId) implements ClientMessage {

    static Close read(WireReader body) {
      return new Close(body.number());
    }
  }

  /** {@code CLIENT UNBLOCK} for a client whose request is blocked at its proxy. */
  record Unblock(long clientId, boolean asError) implements ClientMessage {

    static Unblock read(WireReader body) {
      return new Unblock(body.number(), body.flag());
    }
  }

  /**
   * The notifications that the sender's clients need.
   *
   * @param tracking whether a client has tracking enabled, and so needs the names of changed keys
   * @param events whether a client has subscriptions, and so may need keyspace events
   */
  record Interest(boolean tracking, boolean events) implements ClientMessage {

    static final Interest NONE = new Interest(false, false);

    static Interest read(WireReader body) {
      return new Interest(body.flag(), body.flag());
    }
  }

  default void send(Link link) {
    switch (this) {
      case Close(long clientId) -> ClientMessageKind.CLOSE.begin(link).number(clientId);
      case Unblock(long clientId, boolean asError) ->
          ClientMessageKind.UNBLOCK.begin(link).number(clientId).flag(asError);
      case Interest(boolean tracking, boolean events) ->
          ClientMessageKind.INTEREST.begin(link).flag(tracking).flag(events);
    }
    link.end();
  }
}
