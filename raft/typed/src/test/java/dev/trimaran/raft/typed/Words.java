package dev.trimaran.raft.typed;

import java.util.ArrayList;
import java.util.List;

/** Stores each word, and then fails on certain trigger words. */
final class Words implements TypedMachine<String, List<String>> {
  final List<String> words = new ArrayList<>();

  @Override
  public List<String> apply(String word) {
    words.add(word);
    return switch (word) {
      case "throw" -> throw new IllegalStateException("planted");
      case "error" -> throw new StackOverflowError("planted");
      default -> words.subList(words.size() - 1, words.size());
    };
  }
}
