package dev.trimaran.cache.core.commands.spec;

import java.util.List;

/**
 * The key positions of a command in the legacy form that older clients read. This form can describe
 * only keys at fixed positions; {@link KeySpec} can also describe the other cases.
 *
 * @param first the index of the first key, or 0 if there is none
 * @param last the index of the last key; a negative value counts from the end
 * @param step the distance between consecutive keys
 */
public record KeyRange(int first, int last, int step) {

  static final KeyRange NONE = new KeyRange(0, 0, 0);

  static KeyRange of(List<KeySpec> specs) {
    KeyRange all = NONE;
    for (KeySpec spec : specs) {
      if (spec.isRange()) {
        all =
            all.first == 0
                ? new KeyRange(spec.at(), spec.last(), spec.step())
                : new KeyRange(all.first, spec.last(), all.step);
      }
    }
    return all;
  }
}
