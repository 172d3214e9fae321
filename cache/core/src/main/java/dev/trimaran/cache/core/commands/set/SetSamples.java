package dev.trimaran.cache.core.commands.set;

import dev.trimaran.cache.core.commands.scan.Sample;
import dev.trimaran.cache.core.commands.scan.ScanRequest;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.JournalBatch;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Implements {@code SSCAN}, {@code SRANDMEMBER} and {@code SPOP}. */
final class SetSamples {

  private static final byte[] SREM = "SREM".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] DEL = "DEL".getBytes(StandardCharsets.US_ASCII);

  void scan(Call call) {
    long cursor = ScanRequest.cursor(call, 2);
    SetValue set = SetMembers.set(call, 1, Access.READ);
    if (set == null) {
      ScanRequest.writeEmptyReply(call.reply());
      return;
    }
    ScanRequest request = new ScanRequest(call).read(3);
    long next =
        set.scan(
            cursor,
            request.count(),
            (found, _) -> {
              if (request.accepts(found)) {
                request.found(found);
              }
            });
    request.writeReply(next);
  }

  void random(Call call) {
    View member = new View();
    if (call.count() > 3) {
      throw CommandErrors.SYNTAX;
    }
    long count = call.count() == 3 ? Sample.count(call, 2) : 0;
    SetValue set = SetMembers.set(call, 1, Access.READ);
    Reply reply = call.reply();
    if (call.count() == 2) {
      if (set == null) {
        reply.nil();
      } else {
        set.random(call.randomness(), member);
        bulk(reply, member);
      }
    } else if (set == null || count == 0) {
      reply.array(0);
    } else if (count < 0) {
      int draws = Sample.draws(count, set);
      reply.array(draws);
      for (int i = 0; i < draws && !call.reply().hasOverflowed(); i++) {
        set.random(call.randomness(), member);
        bulk(reply, member);
      }
    } else {
      reply.array((int) Math.min(count, set.size()));
      Sample.distinct(set, count, call, (found, _) -> bulk(reply, found));
    }
  }

  private static void bulk(Reply reply, View view) {
    reply.bulk(view.array(), view.offset(), view.length());
  }

  void pop(Call call) {
    View member = new View();
    if (call.count() > 3) {
      throw CommandErrors.SYNTAX;
    }
    if (call.count() == 3) {
      popMany(call);
      return;
    }
    long handle = call.find(1, Access.WRITE, ValueType.SET);
    if (handle == Keyspace.ABSENT) {
      call.reply().nil();
      return;
    }
    SetValue set = (SetValue) call.keys().collection(handle);
    set.random(call.randomness(), member);
    byte[] popped = call.memory().copy(member);
    JournalBatch.reserve(call, List.of(popped));
    call.checkReply(Call.bulkBytes(popped.length));
    set.remove(member.of(popped));
    call.journal(Arguments.of(SREM, call.arguments().copy(1), popped));
    call.changed(KeyEvent.SET, "spop", 1);
    call.finishUpdate(1, handle, set);
    call.reply().bulk(popped);
  }

  private void popMany(Call call) {
    long count = call.integer(2, CommandErrors.OUT_OF_RANGE);
    if (count < 0) {
      throw CommandErrors.OUT_OF_RANGE;
    }
    long handle = call.find(1, Access.WRITE, ValueType.SET);
    if (handle == Keyspace.ABSENT || count == 0) {
      call.reply().set(0);
      return;
    }
    SetValue set = (SetValue) call.keys().collection(handle);
    if (count >= set.size()) {
      popAll(call, handle, set);
      return;
    }
    Reply reply = call.reply();
    List<byte[]> popped = new ArrayList<>();
    Sample.distinct(set, count, call, (found, _) -> popped.add(call.memory().copy(found)));
    call.memory().resizeResult(0);
    JournalBatch.reserve(call, popped);
    call.checkReply(popped.stream().mapToLong(each -> Call.bulkBytes(each.length)).sum());
    reply.set(popped.size());
    for (byte[] each : popped) {
      set.remove(new View().of(each));
      reply.bulk(each);
    }
    journalRemoval(call, popped);
    call.changed(KeyEvent.SET, "spop", 1);
    call.dirty(popped.size() - 1);
    call.finishUpdate(1, handle, set);
  }

  private static void popAll(Call call, long handle, SetValue set) {
    long[] bytes = {0};
    set.forEach((each, _) -> bytes[0] += Call.bulkBytes(each.length()));
    call.checkReply(bytes[0]);
    SetMembers.writeReply(call.reply(), set);
    call.dirty(set.size() - 1);
    call.journal(Arguments.of(DEL, call.arguments().copy(1)));
    call.changed(KeyEvent.SET, "spop", 1);
    call.keys().remove(handle);
    call.event(call.keys(), KeyEvent.GENERIC, "del", 1);
  }

  private static void journalRemoval(Call call, List<byte[]> popped) {
    JournalBatch batch = new JournalBatch(call, "SREM", 1);
    popped.forEach(batch::add);
    batch.flush();
  }
}
