package dev.trimaran.cache.core.commands.sort;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.commands.list.ListValue;
import dev.trimaran.cache.core.commands.set.SetValue;
import dev.trimaran.cache.core.commands.sortedset.SortedSetValue;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.JournalBatch;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@code SORT} on a list, set or sorted set. By default, the result is the sorted elements. If
 * the request has {@code GET} patterns, the result is instead the values that those patterns yield
 * for each element.
 */
final class Sort {

  private static final byte[] EMPTY = new byte[0];
  private static final byte[] DEL = "DEL".getBytes(US_ASCII);

  /** The memory of a reference in a growing list. */
  private static final long SLOT_BYTES = 10;

  /** The memory of a {@link WeightedElement} and of its references during the sort. */
  private static final long WEIGHT_BYTES = 44;

  private final Call call;
  private final SortRequest request;
  private final Lookup lookup;

  private Sort(Call call, SortRequest request) {
    this.call = call;
    this.request = request;
    lookup = new Lookup(call.keys(), call.memory());
  }

  static void run(Call call, boolean mayStore) {
    new Sort(call, SortRequest.read(call, mayStore)).run();
  }

  private void run() {
    long handle = call.find(1, Access.READ);
    ValueType type = handle == Keyspace.ABSENT ? ValueType.LIST : call.keys().type(handle);
    List<byte[]> elements = handle == Keyspace.ABSENT ? new ArrayList<>() : elements(handle, type);
    // A set has no defined order. Sort it before storing the result, even if the request asks for
    // no sorting, so that every replica stores the same list.
    boolean sortsSetByBytes =
        request.unsorted() && type == ValueType.SET && request.storeArgument() > 0;
    if (sortsSetByBytes) {
      elements = sorted(elements, true, null);
    } else if (!request.unsorted()) {
      elements = sorted(elements, request.alpha(), request.by());
    } else if (type != ValueType.SET && request.descending()) {
      Collections.reverse(elements);
    }
    List<byte @Nullable []> results = results(limited(elements));
    if (request.storeArgument() > 0) {
      store(results);
    } else {
      reply(results);
    }
  }

  private List<byte[]> elements(long handle, ValueType type) {
    List<byte[]> elements = new ArrayList<>();
    switch (type) {
      case LIST ->
          ((ListValue) call.keys().collection(handle))
              .forEach(each -> elements.add(call.memory().copy(each)));
      case SET ->
          ((SetValue) call.keys().collection(handle))
              .forEach((each, value) -> elements.add(call.memory().copy(each)));
      case SORTED_SET ->
          ((SortedSetValue) call.keys().collection(handle))
              .members()
              .forEach((each, value) -> elements.add(call.memory().copy(each)));
      case STRING, HASH, STREAM -> throw CommandErrors.WRONG_TYPE;
    }
    return elements;
  }

  private List<byte[]> sorted(List<byte[]> elements, boolean alpha, byte @Nullable [] by) {
    call.memory().reserve(WEIGHT_BYTES * elements.size());
    List<WeightedElement> weighted = new ArrayList<>();
    for (byte[] element : elements) {
      byte[] weight = by == null ? element : lookup.find(by, element);
      weighted.add(WeightedElement.of(element, weight, alpha));
    }
    Comparator<WeightedElement> order = alpha ? WeightedElement.BY_TEXT : WeightedElement.BY_NUMBER;
    weighted.sort(request.descending() ? order.reversed() : order);
    List<byte[]> sorted = new ArrayList<>();
    weighted.forEach(each -> sorted.add(each.element()));
    return sorted;
  }

  private List<byte[]> limited(List<byte[]> elements) {
    long size = elements.size();
    long from = Math.min(Math.max(0, request.offset()), size);
    long to = request.limit() < 0 ? size : Math.min(size, from + Math.min(size, request.limit()));
    return elements.subList((int) from, (int) to);
  }

  /** Returns the elements themselves, or the value of each {@code GET} pattern for each element. */
  private List<byte @Nullable []> results(List<byte[]> elements) {
    call.memory().reserve(SLOT_BYTES * elements.size() * Math.max(1, request.get().size()));
    List<byte @Nullable []> results = new ArrayList<>();
    for (byte[] element : elements) {
      if (request.get().isEmpty()) {
        results.add(element);
      }
      request.get().forEach(pattern -> results.add(lookup.find(pattern, element)));
    }
    return results;
  }

  private void reply(List<byte @Nullable []> results) {
    call.reply().array(results.size());
    for (byte[] each : results) {
      if (each == null) {
        call.reply().nil();
      } else {
        call.reply().bulk(each);
      }
    }
  }

  private void store(List<byte @Nullable []> results) {
    int key = request.storeArgument();
    if (results.isEmpty()) {
      long existing = call.find(key, Access.WRITE);
      if (existing != Keyspace.ABSENT) {
        call.keys().remove(existing);
        call.changed(KeyEvent.GENERIC, "del", key);
        call.journal(Arguments.of(DEL, call.arguments().copy(key)));
      }
    } else {
      ListValue list = new ListValue();
      View element = new View();
      call.memory().reserve(SLOT_BYTES * results.size());
      List<byte[]> stored = new ArrayList<>(results.size());
      results.forEach(each -> stored.add(each == null ? EMPTY : each));
      for (byte[] each : stored) {
        call.memory().resizeResult(list.bytes() + each.length);
        list.push(false, element.of(each));
      }
      boolean readsOtherKeys = request.by() != null || !request.get().isEmpty();
      if (readsOtherKeys) {
        JournalBatch.reserve(call, stored);
      }
      call.put(key, list, Keyspace.NO_EXPIRY);
      call.changed(KeyEvent.LIST, "sortstore", key);
      if (readsOtherKeys) {
        journal(stored, key);
      }
    }
    call.reply().integer(results.size());
  }

  /**
   * Writes the resulting list to the append-only log instead of the {@code SORT} request. A logged
   * request may read only the keys that appear in its arguments, whereas {@code BY} and {@code GET}
   * patterns read other keys.
   */
  private void journal(List<byte[]> elements, int key) {
    call.journal(Arguments.of(DEL, call.arguments().copy(key)));
    JournalBatch batch = new JournalBatch(call, "RPUSH", key);
    elements.forEach(batch::add);
    batch.flush();
  }
}
