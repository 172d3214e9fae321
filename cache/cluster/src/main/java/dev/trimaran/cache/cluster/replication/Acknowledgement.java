package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;

/**
 * What a copy reports of one virtual node. It may come late or twice.
 *
 * @param epoch of the probe that it answers
 * @param promised the earliest epoch of which the copy takes anything
 * @param stamp of that probe
 * @param agrees whether the copy was as that probe expected
 */
record Acknowledgement(
    int vnode, int epoch, int promised, long last, boolean whole, long stamp, boolean agrees) {

  static Acknowledgement of(Holding copy) {
    return new Acknowledgement(
        copy.vnode, copy.epoch, copy.promised, copy.last, copy.whole, copy.stamp, copy.agrees);
  }

  static Acknowledgement read(WireReader in) {
    return new Acknowledgement(
        in.small(), in.small(), in.small(), in.fixed(), in.flag(), in.number(), in.flag());
  }

  void writeTo(Wire out) {
    out.number(vnode)
        .number(epoch)
        .number(promised)
        .fixed(last)
        .flag(whole)
        .number(stamp)
        .flag(agrees);
  }
}
