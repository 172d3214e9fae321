package dev.trimaran.cache.core.commands.hash;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayList;
import java.util.List;

/**
 * Implements {@code HSETEX}, {@code HGETEX} and {@code HGETDEL}, which access fields and change
 * their TTLs or delete them in one step. Their changes are journaled as the simpler hash commands
 * that have the same effect.
 */
final class CombinedFieldCommands {

  private static final byte[] HSET = "HSET".getBytes(US_ASCII);
  private static final byte[] HPERSIST = "HPERSIST".getBytes(US_ASCII);

  private static final long TTL_RECORD_BYTES = 48;

  private final Hashes hashes;
  private final ValueLimits limits;

  CombinedFieldCommands(Hashes hashes, ValueLimits limits) {
    this.hashes = hashes;
    this.limits = limits;
  }

  void set(Call call) {
    View value = new View();
    View field = new View();
    FieldOptions options = new FieldOptions(call, true);
    long handle = hashes.find(call, Access.WRITE);
    HashValue hash = Hashes.atOrNew(call, handle);
    if (!meetsConditions(call, options, hash)) {
      call.reply().integer(0);
      return;
    }
    if (options.keepsTtl && hash.hasTtls()) { // Each kept TTL is journaled with the key.
      call.memory()
          .reserveJournal((TTL_RECORD_BYTES + call.arguments().length(1)) * call.count() / 2);
    }
    List<byte[]> request = new ArrayList<>(List.of(HSET, call.arguments().copy(1)));
    List<byte[]> fields = new ArrayList<>();
    for (int i = options.first; i < options.end; i += 2) {
      hash.put(field.of(call.arguments(), i), value.of(call.arguments(), i + 1), limits);
      if (!options.keepsTtl) {
        hash.persist(field);
      }
      fields.add(field.copy());
      request.add(fields.getLast());
      request.add(value.copy());
    }
    Hashes.store(call, handle, hash, "hset");
    call.dirty(fields.size() - 1);
    call.journal(Arguments.of(request.toArray(byte[][]::new)));
    if (options.keepsTtl) {
      journalKeptTtls(call, hash, fields);
    } else if (options.expiryTime != Keyspace.NO_EXPIRY) {
      if (options.isExpired()) {
        fields.removeIf(name -> !hash.remove(field.of(name)));
      }
      finishExpiry(call, options, hash, fields);
    }
    call.reply().integer(1);
  }

  private boolean meetsConditions(Call call, FieldOptions options, HashValue hash) {
    if (options.keyCondition.equals(hash.size() > 0 ? "NX" : "XX")) {
      return false;
    }
    for (int i = options.first; i < options.end && !options.fieldCondition.isEmpty(); i += 2) {
      boolean exists = hash.find(new View().of(call.arguments(), i), new View());
      if (options.fieldCondition.equals(exists ? "FNX" : "FXX")) {
        return false;
      }
    }
    return true;
  }

  /** The journaled {@code HSET} removes the TTLs of its fields, so they must be set again. */
  private void journalKeptTtls(Call call, HashValue hash, List<byte[]> fields) {
    for (byte[] name : fields) {
      long expiryTime = hash.expiryTime(new View().of(name));
      if (expiryTime != Keyspace.NO_EXPIRY) {
        FieldTtlWrites.journalExpiry(call, List.of(name), expiryTime);
      }
    }
  }

  /**
   * Sets the expiry time of existing fields. If that time has passed, the caller must have removed
   * the fields already.
   */
  private void finishExpiry(Call call, FieldOptions options, HashValue hash, List<byte[]> fields) {
    if (options.isExpired()) {
      FieldTtlWrites.reportChanges(call, List.of(), fields, 0);
    } else {
      fields.forEach(name -> hash.expiryTime(new View().of(name), options.expiryTime));
      FieldTtlWrites.reportChanges(call, fields, List.of(), options.expiryTime);
    }
    finish(call, hash);
  }

  private void finish(Call call, HashValue hash) {
    long handle = call.find(1, Access.PEEK);
    if (handle != Keyspace.ABSENT) { // Storing an oversized hash may have evicted it.
      call.finishUpdate(1, handle, hash);
      if (hash.hasTtls()) {
        hashes.scheduleExpiry(call, hash);
      }
    }
  }

  void getAndExpire(Call call) {
    HashValue hash = Hashes.atOrNew(call, hashes.find(call, Access.READ));
    FieldOptions options = new FieldOptions(call, false);
    List<byte[]> found = reply(call, hash, options.first, options.end, options.isExpired());
    if (options.persists) {
      found.removeIf(name -> !hash.persist(new View().of(name)));
    }
    if (found.isEmpty()) {
      return;
    }
    if (options.persists) {
      FieldTtlWrites.journalFields(call, List.of(HPERSIST, call.arguments().copy(1)), found);
      call.changed(KeyEvent.HASH, "hpersist", 1);
      finish(call, hash);
    } else if (options.expiryTime != Keyspace.NO_EXPIRY) {
      finishExpiry(call, options, hash, found);
    }
  }

  void getAndDelete(Call call) {
    HashValue hash = Hashes.atOrNew(call, hashes.find(call, Access.READ));
    int first = FieldList.first(call, 2, FieldList.NOT_POSITIVE);
    List<byte[]> deleted = reply(call, hash, first, call.count(), true);
    if (!deleted.isEmpty()) {
      FieldTtlWrites.reportChanges(call, List.of(), deleted, 0);
      finish(call, hash);
    }
  }

  /** Replies with the values of fields, optionally removes them, and returns the fields found. */
  private List<byte[]> reply(Call call, HashValue hash, int first, int end, boolean removes) {
    View value = new View();
    View field = new View();
    long bytes = 0;
    for (int i = first; i < end; i++) {
      bytes += Call.bulkBytes(hash.find(field.of(call.arguments(), i), value) ? value.length() : 0);
    }
    call.checkReply(bytes);
    List<byte[]> found = new ArrayList<>();
    call.reply().array(end - first);
    for (int i = first; i < end; i++) {
      if (!hash.find(field.of(call.arguments(), i), value)) {
        call.reply().nil();
        continue;
      }
      call.reply().bulk(value.array(), value.offset(), value.length());
      found.add(field.copy());
      if (removes) {
        hash.remove(field);
      }
    }
    return found;
  }
}
