package dev.trimaran.server.dashboard;

import dev.trimaran.base.resp.Reply;
import dev.trimaran.base.resp.Reply.Int;
import dev.trimaran.events.node.model.ReadMeter;
import dev.trimaran.server.dashboard.CacheClient.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The data browser's writes to the cache. A write watches its key, compares the data that it would
 * destroy with the version that the user has seen, and then runs as a transaction.
 */
record CacheWrites(Session cache, Request request) {

  /** A busy key can change between the comparison and the transaction. */
  private static final int MAX_ATTEMPTS = 10;

  private static final int TRANSACTION_REPLY_BYTES = 16 << 10;

  /**
   * Sets a string, or adds an element to a collection. With {@code create}, the key is replaced. It
   * otherwise keeps its TTL.
   */
  Object write() throws RejectedRequestException {
    byte[] key = request.key();
    CacheType type = CacheType.of(request.text("type"));
    List<?> write = type.writeCommand(key, request);
    long seconds = request.ttlSeconds();
    boolean creates = !request.text("create").isEmpty();
    String seen = request.text("seen");
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      Map<String, Object> entry = watch(key);
      boolean replacesKey = creates || !type.redisName().equals(entry.get("type"));
      Optional<Conflict> conflict =
          replacesKey || type == CacheType.STRING
              ? compare(entry, creates && seen.isEmpty() ? CacheType.NONE : seen)
              : compareElement(type, key, entry);
      if (conflict.isPresent()) {
        return conflict.get();
      }
      List<List<?>> commands = new ArrayList<>(List.of(write));
      if (replacesKey) {
        commands.addFirst(List.of("UNLINK", key));
      }
      if (seconds != 0) {
        commands.add(List.of("EXPIRE", key, seconds));
      }
      if (commit(commands)) {
        return Map.of("said", "Written.");
      }
    }
    throw keepsChanging();
  }

  Object delete() throws RejectedRequestException {
    byte[] key = request.key();
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      Map<String, Object> entry = watch(key);
      if (CacheType.NONE.equals(entry.get("type"))) {
        throw missingKey();
      }
      Optional<Conflict> conflict = compare(entry, request.text("seen"));
      if (conflict.isPresent()) {
        return conflict.get();
      }
      if (commit(List.of(List.of("UNLINK", key)))) {
        return Map.of("said", "Deleted.");
      }
    }
    throw keepsChanging();
  }

  /** Sets a key's TTL to {@code ttlSeconds}, or removes the TTL if that field is empty. */
  Object expire() throws RejectedRequestException {
    byte[] key = request.key();
    long seconds = request.ttlSeconds();
    if (seconds == 0) {
      cache.call("PERSIST", key);
    }
    Reply keys = seconds == 0 ? cache.call("EXISTS", key) : cache.call("EXPIRE", key, seconds);
    if (keys.equals(new Int(0))) {
      throw missingKey();
    }
    return Map.of("said", seconds == 0 ? "The key has no TTL now." : "The TTL is set.");
  }

  private Map<String, Object> watch(byte[] key) throws RejectedRequestException {
    cache.call("WATCH", key);
    return CacheBrowser.readAgain(cache, key, request.text("seen"));
  }

  private static Optional<Conflict> compare(Map<String, Object> entry, String seen) {
    String reason =
        CacheType.NONE.equals(entry.get("type"))
            ? "the key has expired or was deleted"
            : seen.equals(CacheType.NONE) ? "the key already exists" : "the key has changed";
    return conflictUnlessSeen(reason, entry, seen);
  }

  /** Changes of the other elements do not matter, so that a busy collection can be edited. */
  private Optional<Conflict> compareElement(CacheType type, byte[] key, Map<String, Object> entry)
      throws RejectedRequestException {
    String seen = request.text("seen");
    if (type.endsWith(cache, key, request)) {
      return conflictUnlessSeen("this element has already been appended", entry, seen);
    }
    return type.replacedElement(cache, key, request)
        .flatMap(
            old -> conflictUnlessSeen("the element has a value that you have not seen", old, seen));
  }

  private static Optional<Conflict> conflictUnlessSeen(
      String reason, Map<String, Object> current, String seen) {
    return seen.equals(current.get("seen"))
        ? Optional.empty()
        : Optional.of(new Conflict("nothing was changed, because " + reason, current));
  }

  /** Runs a transaction, and returns false if the watched key has changed. */
  private boolean commit(List<List<?>> commands) throws RejectedRequestException {
    // The request must not run out of memory after it has written.
    ReadMeter.reserve(TRANSACTION_REPLY_BYTES);
    ReadMeter.release(TRANSACTION_REPLY_BYTES);
    // A pipeline would run the commands unconditionally if an ACL denied MULTI.
    cache.call("MULTI");
    List<List<?>> transaction = new ArrayList<>(commands);
    transaction.add(List.of("EXEC"));
    List<Reply> replies = cache.pipeline(transaction, 0);
    for (Reply reply : replies) {
      for (Reply result : CacheClient.checked(reply).elements()) {
        CacheClient.checked(result);
      }
    }
    return !replies.getLast().elements().isEmpty();
  }

  private static RejectedRequestException missingKey() {
    return new RejectedRequestException(404, "the key does not exist; it may have expired");
  }

  private static RejectedRequestException keepsChanging() {
    return new RejectedRequestException(
        409, "nothing was changed, because other clients keep changing the key; try again");
  }
}
