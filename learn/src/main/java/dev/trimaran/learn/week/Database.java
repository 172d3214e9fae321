package dev.trimaran.learn.week;

import dev.trimaran.learn.grader.Story;
import dev.trimaran.learn.views.Tables;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The database for weeks 11 and 12, with injectable commit failures. */
final class Database implements Tables {

  final Map<String, Map<String, Long>> tables = new TreeMap<>();

  private final Story story;
  private int commits;
  private int commitsUntilOutage;
  private boolean outageAfterCommit;

  Database(Story story) {
    this.story = story;
  }

  @Override
  public long get(String table, String key, long absent) {
    return tables.getOrDefault(table, Map.of()).getOrDefault(key, absent);
  }

  @Override
  public void commit(List<Change> changes) {
    commits++;
    boolean fails = commitsUntilOutage > 0 && --commitsUntilOutage == 0;
    boolean applies = !fails || outageAfterCommit;
    if (story.isRecording()) {
      story.add("  commit %s%s", describe(changes), applies ? "" : " fails");
    }
    for (Change change : applies ? changes : List.<Change>of()) {
      switch (change) {
        case Put put ->
            tables.computeIfAbsent(put.table(), _ -> new TreeMap<>()).put(put.key(), put.value());
        case Drop drop -> tables.remove(drop.table());
      }
    }
    if (fails) {
      throw new Outage();
    }
  }

  /** Returns the number of calls to {@link #commit}, including those that failed. */
  int commits() {
    return commits;
  }

  private static List<String> describe(List<Change> changes) {
    return changes.stream()
        .map(change ->
            switch (change) {
              case Put put -> put.table() + "[" + put.key() + "]=" + put.value();
              case Drop drop -> "drop " + drop.table();
            })
        .toList();
  }

  /**
   * Runs {@code call}, and makes one of its commits throw an exception.
   *
   * @param commit the number of the commit that fails, starting at 1
   * @param afterwards whether that commit takes effect before the exception is thrown
   * @return whether the call reached that commit
   */
  boolean runWithOutage(int commit, boolean afterwards, Runnable call) {
    commitsUntilOutage = commit;
    outageAfterCommit = afterwards;
    try {
      call.run();
      return false;
    } catch (Outage _) {
      return true;
    } finally {
      commitsUntilOutage = 0;
    }
  }
}
