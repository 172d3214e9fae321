package dev.trimaran.cache.core.commands.acl;

import dev.trimaran.cache.core.commands.connection.ClientLine;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.store.packed.TableMemory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;

/**
 * The log of recently denied requests ({@code ACL LOG}), newest first. A denial that repeats within
 * one minute increments the count of the existing entry instead of adding a new entry.
 */
final class AccessLog {

  private static final long MERGE_WINDOW_MS = 60_000;
  private static final int ENTRY_BYTES = 224;
  private static final int MAX_TEXT_LENGTH = 4096;

  private static final class Entry {
    private final Denial denial;
    private final String user;
    private final String context;
    private String client;
    private long atMs;
    private long count = 1;

    Entry(Denial denial, String user, String context, String client, long atMs) {
      this.denial = denial;
      this.user = user;
      this.context = context;
      this.client = client;
      this.atMs = atMs;
    }

    long bytes() {
      return ENTRY_BYTES + 2L * (denial.target().length() + user.length() + client.length());
    }
  }

  private final Deque<Entry> entries = new ArrayDeque<>();
  private final TableMemory memory;
  private int capacity = 128;

  AccessLog(TableMemory memory) {
    this.memory = memory;
  }

  void setMaxEntries(int maxEntries) {
    capacity = maxEntries;
    trim();
  }

  /** Records a denial. {@code inTransaction} is true if the request is part of a transaction. */
  void add(Denial denial, String name, Session session, boolean inTransaction, long nowMs) {
    String user = truncated(name);
    String context = session.inScript() ? "lua" : inTransaction ? "multi" : "toplevel";
    String client = truncated(ClientLine.of(session, nowMs));
    for (Iterator<Entry> iterator = entries.iterator(); iterator.hasNext(); ) {
      Entry entry = iterator.next();
      if (entry.denial.equals(denial)
          && entry.user.equals(user)
          && entry.context.equals(context)
          && nowMs - entry.atMs <= MERGE_WINDOW_MS) {
        entry.count++;
        entry.atMs = nowMs;
        memory.add(-entry.bytes());
        entry.client = client;
        memory.add(entry.bytes());
        iterator.remove();
        entries.addFirst(entry);
        trim();
        return;
      }
    }
    entries.addFirst(new Entry(denial, user, context, client, nowMs));
    memory.add(entries.getFirst().bytes());
    trim();
  }

  private static String truncated(String text) {
    return text.substring(0, Math.min(text.length(), MAX_TEXT_LENGTH));
  }

  private void trim() {
    while (entries.size() > capacity || memory.shouldEvict(0)) {
      memory.add(-entries.removeLast().bytes());
    }
  }

  void clear() {
    entries.clear();
    memory.set(0);
  }

  void write(Reply reply, long limit, long nowMs) {
    reply.array((int) Math.min(limit, entries.size()));
    entries.stream().limit(limit).forEach(entry -> write(entry, reply, nowMs));
  }

  private static void write(Entry entry, Reply reply, long nowMs) {
    reply.map(7);
    reply.bulk("count");
    reply.integer(entry.count);
    reply.bulk("reason");
    reply.bulk(entry.denial.reason().text());
    reply.bulk("context");
    reply.bulk(entry.context);
    reply.bulk("object");
    reply.bulk(entry.denial.target());
    reply.bulk("username");
    reply.bulk(entry.user);
    reply.bulk("age-seconds");
    reply.number((nowMs - entry.atMs) / 1000.0);
    reply.bulk("client-info");
    reply.bulk(entry.client);
  }
}
