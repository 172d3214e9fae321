package dev.trimaran.cache.cluster.routing;

/** The kinds of messages on the link for clients. */
final class ClientMessages {

  /** A client's id, where its requests are meant for, its context, and the requests. */
  static final int REQUEST = 1;

  /** A client's id, whether its oldest open request has run, and the reply if it has. */
  static final int REPLY = 2;

  /** A client's id: it has gone. */
  static final int CLOSE = 3;

  /** A client's id, and whether its blocked request ends with an error. */
  static final int UNBLOCK = 4;

  /** Whether the sender has clients that track keys, and clients that have subscribed. */
  static final int INTEREST = 5;

  /** A key that has changed, and the id of the client that has changed it. */
  static final int MODIFIED = 6;

  static final int FLUSHED = 7;

  /** An audience, a channel and a message. */
  static final int PUBLISHED = 8;

  /** A request that every node runs, and when it was made. */
  static final int BROADCAST = 9;

  private ClientMessages() {}
}
