package dev.trimaran.learn.solutions;

import dev.trimaran.learn.store.AppendOutcome;
import dev.trimaran.learn.store.EventStorage;
import dev.trimaran.learn.store.Journal;
import dev.trimaran.learn.store.StoredEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One frame for each append, and three indexes in memory. */
public final class MyStore implements EventStorage {

  private final Journal journal;
  private final List<StoredEvent> all = new ArrayList<>();
  private final Map<String, List<StoredEvent>> streams = new HashMap<>();
  private final Map<String, StoredEvent> byId = new HashMap<>();

  public MyStore(Journal journal) {
    this.journal = journal;
    journal.frames().forEach(frame -> frame.forEach(this::index));
  }

  private void index(StoredEvent event) {
    all.add(event);
    streams.computeIfAbsent(event.stream(), name -> new ArrayList<>()).add(event);
    byId.put(event.id(), event);
  }

  @Override
  public AppendOutcome append(String stream, long expected, List<String> ids) {
    StoredEvent known = byId.get(ids.getLast());
    if (known != null) {
      return new AppendOutcome.Appended(known.revision());
    }
    long revision = streams.getOrDefault(stream, List.of()).size() - 1L;
    if (expected != ANY && expected != revision) {
      return new AppendOutcome.Conflict(revision);
    }
    List<StoredEvent> frame = new ArrayList<>();
    for (String id : ids) {
      frame.add(new StoredEvent((long) all.size() + frame.size(), stream, ++revision, id));
    }
    journal.write(frame);
    journal.sync();
    frame.forEach(this::index);
    return new AppendOutcome.Appended(revision);
  }

  @Override
  public List<StoredEvent> read(String stream, long fromRevision) {
    return streams.getOrDefault(stream, List.of()).stream().skip(fromRevision).toList();
  }

  @Override
  public List<StoredEvent> readAll(long fromPosition) {
    return all.stream().skip(fromPosition).toList();
  }
}
