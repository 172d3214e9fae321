package dev.trimaran.library;

import dev.trimaran.linearizability.Checker;
import dev.trimaran.linearizability.Model;
import dev.trimaran.linearizability.Recorder;

/** Checks a history in which a read misses an earlier increment. */
public final class StaleRead implements Model<Integer, String, Integer> {

  @Override
  public Integer initial() {
    return 0;
  }

  @Override
  public Step<Integer, Integer> apply(Integer count, String operation) {
    int next = operation.equals("increment") ? count + 1 : count;
    return new Step<>(next, next);
  }

  public static void main(String[] arguments) {
    var recorder = new Recorder<String, Integer>();
    recorder.call("increment", () -> 1);
    recorder.call("read", () -> 0);
    System.out.println(Checker.of(new StaleRead()).check(recorder.history()));
  }
}
