package dev.trimaran.cache.core.commands.server;

import dev.trimaran.cache.core.commands.settings.MemorySize;
import java.util.Locale;

/**
 * Builds the text of an {@code INFO} reply. A value supplied by the host process overrides the
 * engine's value for the same field.
 */
final class InfoText {

  private final StringBuilder text = new StringBuilder();
  private final HostProcess process;

  InfoText(HostProcess process) {
    this.process = process;
  }

  InfoText section(String title) {
    if (!text.isEmpty()) {
      text.append("\r\n");
    }
    text.append("# ").append(title).append("\r\n");
    return this;
  }

  InfoText line(String field, String value) {
    String fromHost = process.info(field);
    text.append(field).append(':').append(fromHost == null ? value : fromHost).append("\r\n");
    return this;
  }

  InfoText line(String field, long value) {
    return line(field, Long.toString(value));
  }

  /** Writes each of the given fields for which the host process has a value. */
  InfoText fromHost(String... fields) {
    for (String field : fields) {
      String value = process.info(field);
      if (value != null) {
        text.append(field).append(':').append(value).append("\r\n");
      }
    }
    return this;
  }

  InfoText size(String field, long bytes) {
    return line(field, bytes).line(field + "_human", MemorySize.human(bytes));
  }

  InfoText ratio(String field, double value) {
    return line(field, String.format(Locale.ROOT, "%.2f", value));
  }

  InfoText zeros(String... fields) {
    for (String field : fields) {
      line(field, 0);
    }
    return this;
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
