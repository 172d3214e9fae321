package dev.trimaran.base.file;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes attempts to set the heap size with a flag. Only the environment can set it. */
public final class HeapFlags {

  private static final Pattern FLAG =
      Pattern.compile(
          "(?i)--?(?:(?:(?:max|java|jvm|node)-?)?(?:heap|mem|memory|ram)(?:-?(?:size|limit|max))?"
              + "|(?:java|jvm)-?(?:opts?|options?|args?|flags?)|(?:J-)?Xm[xs]|XX:MaxHeapSize|m)"
              + "(=.*|\\d.*|)");

  private static final Pattern SIZE = Pattern.compile("(?i)=?(?:-Xmx)?([1-9]\\d*[mg])i?b?");

  private HeapFlags() {}

  /** Returns advice with the correct command if one of the unknown arguments is a heap flag. */
  public static Optional<String> advice(String command, List<String> unknown) {
    for (int i = 0; i < unknown.size(); i++) {
      Matcher flag = FLAG.matcher(unknown.get(i));
      if (flag.matches()) {
        boolean isValueSeparate = flag.group(1).isEmpty() && i + 1 < unknown.size();
        Matcher size = SIZE.matcher(isValueSeparate ? unknown.get(i + 1) : flag.group(1));
        return Optional.of(
            "set the heap size in the environment: TRIMARAN_JAVA_OPTS=-Xmx"
                + (size.matches() ? size.group(1) : "512m")
                + " "
                + command);
      }
    }
    return Optional.empty();
  }
}
