package dev.trimaran.cache.core.commands.geo;

import dev.trimaran.cache.core.commands.sortedset.SortedSetValue;
import dev.trimaran.cache.core.commands.sortedset.SortedSets;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.core.store.packed.View;
import org.jspecify.annotations.Nullable;

/** The commands that add members to a geospatial index, or read given members. */
final class GeoMembers {

  private static final Word NX = Word.of("NX");
  private static final Word XX = Word.of("XX");
  private static final Word CH = Word.of("CH");

  private final ValueLimits limits;

  GeoMembers(ValueLimits limits) {
    this.limits = limits;
  }

  void add(Call call) {
    View member = new View();
    Arguments args = call.arguments();
    boolean nx = false;
    boolean xx = false;
    boolean ch = false;
    int first = 2;
    for (; first < call.count(); first++) {
      if (args.is(first, NX)) {
        nx = true;
      } else if (args.is(first, XX)) {
        xx = true;
      } else if (args.is(first, CH)) {
        ch = true;
      } else {
        break;
      }
    }
    if (first == call.count() || (call.count() - first) % 3 != 0 || (nx && xx)) {
      throw CommandErrors.SYNTAX;
    }
    double[] scores = new double[(call.count() - first) / 3];
    for (int i = 0; i < scores.length; i++) {
      scores[i] = (double) Point.parse(call, first + 3 * i).score();
    }
    long handle = call.find(1, Access.WRITE, ValueType.SORTED_SET);
    SortedSetValue set =
        handle == Keyspace.ABSENT
            ? SortedSets.empty(call)
            : (SortedSetValue) call.keys().collection(handle);
    JournaledMembers journaled = new JournaledMembers(call, 1);
    int sizeBefore = set.size();
    int changed = 0;
    for (int i = 0; i < scores.length; i++) {
      double before = set.score(member.of(args, first + 3 * i + 2));
      if (!(Double.isNaN(before) ? xx : nx) && before != scores[i]) {
        set.put(member, scores[i], limits);
        journaled.add(member, scores[i]);
        changed++;
      }
    }
    call.reply().integer(ch ? changed : set.size() - sizeBefore);
    if (changed > 0) {
      if (handle == Keyspace.ABSENT) {
        call.put(1, set, Keyspace.NO_EXPIRY);
      } else {
        call.keys().touch(handle);
      }
      call.changed(KeyEvent.SORTED_SET, "zadd", 1);
      call.dirty(changed - 1);
      journaled.flush();
    }
  }

  void positions(Call call) {
    SortedSetValue set = SortedSets.find(call, 1, Access.READ);
    call.reply().array(call.count() - 2);
    for (int i = 2; i < call.count(); i++) {
      Point point = position(call, set, i);
      if (point == null) {
        call.reply().nilArray();
      } else {
        GeoText.writePoint(call.reply(), point);
      }
    }
  }

  void geohashes(Call call) {
    SortedSetValue set = SortedSets.find(call, 1, Access.READ);
    call.reply().array(call.count() - 2);
    for (int i = 2; i < call.count(); i++) {
      Point point = position(call, set, i);
      if (point == null) {
        call.reply().nil();
      } else {
        call.reply().bulk(GeoText.geohash(point));
      }
    }
  }

  void distance(Call call) {
    if (call.count() > 5) {
      throw CommandErrors.SYNTAX;
    }
    double unit = call.count() == 5 ? GeoText.unit(call, 4) : 1;
    SortedSetValue set = SortedSets.find(call, 1, Access.READ);
    Point from = position(call, set, 2);
    Point to = position(call, set, 3);
    if (from == null || to == null) {
      call.reply().nil();
    } else {
      GeoText.writeDistance(call.reply(), from.distanceTo(to) / unit);
    }
  }

  private @Nullable Point position(Call call, @Nullable SortedSetValue set, int argument) {
    double score = set == null ? Double.NaN : set.score(new View().of(call.arguments(), argument));
    return Double.isNaN(score) ? null : Point.ofScore(score);
  }
}
