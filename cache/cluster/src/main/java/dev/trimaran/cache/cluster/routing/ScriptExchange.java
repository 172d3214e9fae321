package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.core.commands.script.ScriptCache;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.Word;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Makes {@code EVALSHA} work on every primary for the scripts that this node's connections have
 * used. Clients such as ioredis send a script's text once per connection, and cannot retry inside a
 * transaction. Without the text, a failover or a key on another node would cause {@code NOSCRIPT}.
 *
 * <ol>
 *   <li>A node keeps the scripts that it forwards in its own {@link ScriptCache}, whose limits
 *       bound the memory and which {@code SCRIPT FLUSH} clears.
 *   <li>Before it first forwards an {@code EVALSHA} to a peer, the node sends the script's text on
 *       the same link. A transaction therefore never starts without its scripts.
 *   <li>If the node does not have the text, it asks the peer for it, because the script may have
 *       reached that peer through another connection.
 *   <li>The answer is ignored if {@code SCRIPT FLUSH} has run since the question. Otherwise, a
 *       flushed script would come back.
 * </ol>
 */
final class ScriptExchange {

  private static final Word EVAL = Word.of("EVAL");
  private static final Word EVAL_RO = Word.of("EVAL_RO");
  private static final Word EVALSHA = Word.of("EVALSHA");
  private static final Word EVALSHA_RO = Word.of("EVALSHA_RO");
  private static final Word SCRIPT = Word.of("SCRIPT");
  private static final Word LOAD = Word.of("LOAD");

  private final ScriptCache cache;

  /** The digests that each peer is known to have. Forgetting one only causes a repeated send. */
  private final Map<Peer, Set<String>> shared = new HashMap<>();

  /** The {@link ScriptCache#generation} for which {@link #shared} is valid. */
  private long generation;

  ScriptExchange(ScriptCache cache) {
    this.cache = cache;
  }

  /** Prepares a primary for requests that are about to be forwarded to it. */
  void prepare(Peer primary, List<Arguments> requests) {
    for (int i = 0; i < requests.size() && !primary.isSelf(); i++) {
      Arguments request = requests.get(i);
      if (request.is(0, EVALSHA) || request.is(0, EVALSHA_RO)) {
        if (request.length(1) == ScriptCache.DIGEST_LENGTH) {
          share(primary, request.text(1).toLowerCase(Locale.ROOT));
        }
      } else if (request.is(0, EVAL) || request.is(0, EVAL_RO)) {
        cache.addIfValid(request, 1, false);
      } else if (request.is(0, SCRIPT) && request.is(1, LOAD)) {
        cache.addIfValid(request, 2, true);
      }
    }
  }

  private void share(Peer peer, String digest) {
    ScriptCache.Source source = cache.source(digest);
    if (source == null) {
      new ClientMessage.ScriptWanted(cache.generation(), digest).send(peer.clients());
    } else if (markShared(peer, digest)) {
      send(peer, ClientMessage.ScriptText.UNREQUESTED, source);
    }
  }

  private static void send(Peer peer, long inGeneration, ScriptCache.Source source) {
    new ClientMessage.ScriptText(inGeneration, source.loaded(), Arguments.of(source.code()))
        .send(peer.clients());
  }

  /** Returns false if the peer was already known to have the script. */
  private boolean markShared(Peer peer, String digest) {
    if (generation != cache.generation()) {
      generation = cache.generation();
      shared.clear();
    }
    Set<String> digests = shared.computeIfAbsent(peer, _ -> new HashSet<>());
    if (digests.size() > ScriptCache.MAX_EVALUATED) {
      digests.clear();
    }
    return digests.add(digest);
  }

  void received(Peer from, ClientMessage.ScriptWanted wanted) {
    ScriptCache.Source source = cache.source(wanted.digest());
    if (source != null) {
      send(from, wanted.generation(), source);
    }
  }

  void received(ClientMessage.ScriptText script) {
    if (script.generation() == ClientMessage.ScriptText.UNREQUESTED
        || script.generation() == cache.generation()) {
      cache.addIfValid(script.code(), 0, script.loaded());
    }
  }

  /** Forgets what a peer has, after it has restarted or its link has lost messages. */
  void reset(Peer peer) {
    shared.remove(peer);
  }
}
