package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.core.protocol.session.Consistency;

/**
 * The part of a client's session that its requests depend on. It accompanies each forwarded
 * request, so a proxy client can be created or closed at any time.
 *
 * @param name the name set by {@code CLIENT SETNAME}
 * @param transaction a number that changes whenever the client's watched keys are forgotten
 * @param library the name of the client library, which release 0.8.0 neither sends nor reads
 */
record SessionContext(
    String user,
    String address,
    String name,
    int database,
    boolean resp3,
    boolean noTouch,
    boolean wantsExport,
    Consistency consistency,
    long transaction,
    String library) {

  static SessionContext decode(byte[] bytes) {
    WireReader in = new WireReader(bytes);
    Consistency.Level[] levels = Consistency.Level.values();
    return new SessionContext(
        in.text(),
        in.text(),
        in.text(),
        in.small(),
        in.flag(),
        in.flag(),
        in.flag(),
        new Consistency(levels[in.small()], levels[in.small()]),
        in.number(),
        in.hasMore() ? in.text() : "");
  }

  byte[] encode() {
    Wire out = new Wire().text(user).text(address).text(name);
    out.number(database).flag(resp3).flag(noTouch).flag(wantsExport);
    out.number(consistency.write().ordinal()).number(consistency.read().ordinal());
    return out.number(transaction).text(library).copy();
  }
}
