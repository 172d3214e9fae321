package dev.trimaran.cache.node.cluster;

import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPLogger;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * The SLF4J provider for this module's tests. It passes log lines to the simulated node that is
 * running on the current thread, and discards all other lines.
 */
public final class CapturedLogs implements SLF4JServiceProvider {

  /** Receives the log lines of the current thread. */
  static final ThreadLocal<@Nullable BiConsumer<Level, String>> SINK = new ThreadLocal<>();

  @Override
  public ILoggerFactory getLoggerFactory() {
    return name -> name.startsWith("dev.trimaran.") ? new Capturing() : NOPLogger.NOP_LOGGER;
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

  private static final class Capturing extends LegacyAbstractLogger {

    private static final long serialVersionUID = 1;

    @Override
    protected void handleNormalizedLoggingCall(
        Level level, Marker marker, String pattern, Object[] arguments, @Nullable Throwable cause) {
      BiConsumer<Level, String> sink = SINK.get();
      if (sink != null) {
        String text = MessageFormatter.basicArrayFormat(pattern, arguments);
        sink.accept(level, cause == null ? text : text + ": " + cause);
      }
    }

    @Override
    protected String getFullyQualifiedCallerName() {
      return "";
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
      return true;
    }

    @Override
    public boolean isWarnEnabled() {
      return true;
    }

    @Override
    public boolean isErrorEnabled() {
      return true;
    }
  }
}
