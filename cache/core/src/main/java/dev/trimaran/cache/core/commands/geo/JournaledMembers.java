package dev.trimaran.cache.core.commands.geo;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayList;
import java.util.List;

/**
 * Journals members as {@code ZADD} requests. The geo commands themselves are never journaled,
 * because a replica may run release 0.2.0, which does not have them.
 */
final class JournaledMembers {

  private static final byte[] ZADD = "ZADD".getBytes(US_ASCII);
  private static final int MAX_ARGUMENTS_PER_REQUEST = 1024;

  private final Call call;
  private final List<byte[]> request;

  JournaledMembers(Call call, int key) {
    this.call = call;
    request = new ArrayList<>(List.of(ZADD, call.arguments().copy(key)));
  }

  void add(View member, double score) {
    request.add(Double.toString(score).getBytes(US_ASCII));
    request.add(member.copy());
    if (request.size() >= MAX_ARGUMENTS_PER_REQUEST) {
      flush();
    }
  }

  void flush() {
    if (request.size() > 2) {
      call.journal(Arguments.of(request.toArray(byte[][]::new)));
      request.subList(2, request.size()).clear();
    }
  }
}
