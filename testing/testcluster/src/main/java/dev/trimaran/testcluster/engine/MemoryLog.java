package dev.trimaran.testcluster.engine;

import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/** The servers' logging backend, which prints nothing and keeps the most recent lines. */
public final class MemoryLog implements SLF4JServiceProvider {

  private static final int MAX_LINES = 2_000;

  private static final Deque<String> LINES = new ArrayDeque<>();
  private static long total;

  static synchronized void add(String message) {
    if (LINES.size() == MAX_LINES) {
      LINES.removeFirst();
    }
    LINES.add(LocalTime.now().truncatedTo(ChronoUnit.MILLIS) + " " + message);
    total++;
  }

  /** Returns the number of lines that have ever been added. */
  static synchronized long position() {
    return total;
  }

  static synchronized List<String> since(long position) {
    return LINES.stream().skip(Math.max(0, LINES.size() - (total - position))).toList();
  }

  @Override
  public ILoggerFactory getLoggerFactory() {
    return Appender::new;
  }

  @Override
  public IMarkerFactory getMarkerFactory() {
    return new BasicMarkerFactory();
  }

  @Override
  public MDCAdapter getMDCAdapter() {
    return new NOPMDCAdapter();
  }

  @Override
  public String getRequestedApiVersion() {
    return "2.0";
  }

  @Override
  public void initialize() {}

  private static final class Appender extends LegacyAbstractLogger {

    private static final long serialVersionUID = 1;

    Appender(String name) {
      this.name = name;
    }

    @Override
    public boolean isTraceEnabled() {
      return false;
    }

    @Override
    public boolean isDebugEnabled() {
      return false;
    }

    @Override
    public boolean isInfoEnabled() {
      return !name.startsWith("io.netty");
    }

    @Override
    public boolean isWarnEnabled() {
      return true;
    }

    @Override
    public boolean isErrorEnabled() {
      return true;
    }

    @Override
    protected @Nullable String getFullyQualifiedCallerName() {
      return null;
    }

    @Override
    protected void handleNormalizedLoggingCall(
        Level level,
        @Nullable Marker marker,
        String pattern,
        Object @Nullable [] arguments,
        @Nullable Throwable cause) {
      String message = MessageFormatter.basicArrayFormat(pattern, arguments);
      add(level + " " + message + (cause == null ? "" : ": " + cause));
    }
  }
}
