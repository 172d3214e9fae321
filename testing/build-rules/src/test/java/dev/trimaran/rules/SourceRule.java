package dev.trimaran.rules;

import java.util.List;

/** A rule on one source file. */
@FunctionalInterface
interface SourceRule {

  /** Returns one sentence for each violation in the file, starting with its location. */
  List<String> violations(SourceFile file);
}
