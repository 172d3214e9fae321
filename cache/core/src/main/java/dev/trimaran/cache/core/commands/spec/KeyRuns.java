package dev.trimaran.cache.core.commands.spec;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.RandomAccess;

/** The keys of a request as runs of evenly spaced arguments, so that a key takes no memory. */
final class KeyRuns extends AbstractList<KeyArgument> implements RandomAccess {

  private record Run(int first, int count, KeySpec spec) {}

  private final List<Run> runs = new ArrayList<>(2);
  private int size;

  void addRun(int first, int last, KeySpec spec) {
    int count = (last - first) / spec.step() + 1;
    runs.add(new Run(first, count, spec));
    size += count;
  }

  @Override
  public KeyArgument get(int index) {
    int remaining = index;
    for (Run run : runs) {
      if (remaining < run.count) {
        return new KeyArgument(run.first + remaining * run.spec.step(), run.spec.use());
      }
      remaining -= run.count;
    }
    throw new IndexOutOfBoundsException(index);
  }

  @Override
  public int size() {
    return size;
  }
}
