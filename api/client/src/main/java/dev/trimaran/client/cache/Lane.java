package dev.trimaran.client.cache;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.ServiceConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The purpose of a connection. Reads have their own connections, so they do not queue behind
 * replication.
 *
 * @param quorum whether reads are linearizable; a conditional write that changes nothing counts as
 *     a read
 */
record Lane(Kind kind, boolean quorum) {
  static final Lane PLAIN_READS = new Lane(Kind.READ, false);
  static final List<Lane> ALL =
      Stream.of(Kind.values())
          .flatMap(kind -> Stream.of(new Lane(kind, false), new Lane(kind, true)))
          .toList();

  enum Kind {
    /** Commands that may be repeated. */
    READ,
    /** Reads whose keys the server invalidates. */
    TRACKED_READ,
    /**
     * Requests for leases. They may be repeated, but a lease whose reply is discarded must first
     * expire.
     */
    LEASE,
    /** Commands that must run at most once. */
    WRITE
  }

  boolean writes() {
    return kind == Kind.WRITE;
  }

  /** Returns whether a caller may discard a slow reply, and ask another node. */
  boolean isReadOnly() {
    return kind == Kind.READ || tracks();
  }

  boolean tracks() {
    return kind == Kind.TRACKED_READ;
  }

  /** Returns the first commands of a connection. */
  List<byte[]> greeting(ServiceConfig config) {
    Credentials login = config.credentials();
    List<Object> hello = new ArrayList<>(List.of("HELLO", 3));
    if (login.hasLogin()) {
      hello.addAll(
          List.of("AUTH", login.user().isEmpty() ? "default" : login.user(), login.password()));
    }
    hello.addAll(List.of("SETNAME", config.clientName()));
    List<byte[]> commands = new ArrayList<>(List.of(Resp.command(hello.toArray())));
    if (tracks()) {
      commands.add(Resp.command("CLIENT", "TRACKING", "ON"));
    }
    if (quorum) {
      commands.add(Resp.command("CLIENT", "CONSISTENCY", "READ", "QUORUM"));
    }
    return commands;
  }
}
