package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.link.Link;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.core.commands.pubsub.SubscriptionKind;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.Name;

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
   * @param monitor whether a client is in {@code MONITOR} mode. This flag is sent only if it is
   *     true.
   */
  record Interest(boolean tracking, boolean events, boolean monitor) implements ClientMessage {

    static final Interest NONE = new Interest(false, false, false);

    static Interest read(WireReader body) {
      return new Interest(body.flag(), body.flag(), body.hasMore() && body.flag());
    }
  }

  /** The number of subscribers that the sender now has for a channel or pattern. */
  record Subscribers(SubscriptionKind kind, Name name, int count) implements ClientMessage {

    static Subscribers read(WireReader body) {
      return new Subscribers(
          SubscriptionKind.values()[body.small()], new Name(body.bytes()), body.small());
    }
  }

  /**
   * The text of a script. See {@link ScriptExchange}.
   *
   * @param generation that of the {@link ScriptWanted} being answered, or {@link #UNREQUESTED}
   * @param loaded whether the script was added by {@code SCRIPT LOAD}
   * @param code the text, as the only argument
   */
  record ScriptText(long generation, boolean loaded, Arguments code) implements ClientMessage {

    static final long UNREQUESTED = 0;

    static ScriptText read(WireReader body) {
      return new ScriptText(body.number(), body.flag(), Arguments.of(body.bytes()));
    }
  }

  /**
   * A request for the text of a script. There is no answer if the receiver does not have it.
   *
   * @param generation the generation of the sender's script cache
   */
  record ScriptWanted(long generation, String digest) implements ClientMessage {

    static ScriptWanted read(WireReader body) {
      return new ScriptWanted(body.number(), body.text());
    }
  }

  default void send(Link link) {
    switch (this) {
      case ScriptText(long generation, boolean loaded, Arguments code) ->
          ClientMessageKind.SCRIPT_TEXT
              .begin(link)
              .number(generation)
              .flag(loaded)
              .bytes(code.array(), code.offset(0), code.length(0));
      case ScriptWanted(long generation, String digest) ->
          ClientMessageKind.SCRIPT_WANTED.begin(link).number(generation).text(digest);
      case Close(long clientId) -> ClientMessageKind.CLOSE.begin(link).number(clientId);
      case Unblock(long clientId, boolean asError) ->
          ClientMessageKind.UNBLOCK.begin(link).number(clientId).flag(asError);
      case Interest(boolean tracking, boolean events, boolean monitor) -> {
        Wire out = ClientMessageKind.INTEREST.begin(link).flag(tracking).flag(events);
        if (monitor) {
          out.flag(true);
        }
      }
      case Subscribers(SubscriptionKind kind, Name name, int count) ->
          ClientMessageKind.SUBSCRIBERS
              .begin(link)
              .number(kind.ordinal())
              .bytes(name.bytes())
              .number(count);
    }
    link.end();
  }
}
