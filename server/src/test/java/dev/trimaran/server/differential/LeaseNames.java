package dev.trimaran.server.differential;

import com.google.protobuf.Message;
import java.util.HashMap;
import java.util.Map;

/**
 * Maps server-assigned lease IDs to symbols, which count up from {@link #FIRST} in the order of the
 * grants. All other IDs are unchanged.
 */
final class LeaseNames {

  static final long FIRST = 1_000_000;

  private final Map<Long, Long> realOfSymbol = new HashMap<>();
  private final Map<Long, Long> symbolOfReal = new HashMap<>();

  void chosen(long real) {
    long symbol = FIRST + realOfSymbol.size();
    realOfSymbol.put(symbol, real);
    symbolOfReal.put(real, symbol);
  }

  Message toServer(Message request) {
    return Normalizer.leases(request, id -> realOfSymbol.getOrDefault(id, id));
  }

  Message fromServer(Message reply) {
    return Normalizer.leases(reply, id -> symbolOfReal.getOrDefault(id, id));
  }
}
