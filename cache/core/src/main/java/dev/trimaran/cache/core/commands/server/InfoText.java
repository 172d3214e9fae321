package dev.trimaran.cache.core.commands.server;

import dev.trimaran.cache.core.commands.settings.MemorySize;
import dev.trimaran.cache.core.protocol.text.Decimals;

/** Builds the text of an {@code INFO} reply. */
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
    text.append(field).append(':').append(value).append("\r\n");
    return this;
  }

  InfoText line(String field, long value) {
    text.append(field).append(':').append(value).append("\r\n");
    return this;
  }

  /** Writes each of the given fields for which the host process has a value. */
  InfoText fromHost(String... fields) {
    for (String field : fields) {
      String value = process.info(field);
      if (value != null) {
        line(field, value);
      }
    }
    return this;
  }

  /** Writes the host process's value of a field, or {@code fallback} if the host has none. */
  InfoText fromHostOr(String field, String fallback) {
    String value = process.info(field);
    return line(field, value == null ? fallback : value);
  }

  InfoText size(String field, long bytes) {
    return line(field, bytes).line(field + "_human", MemorySize.human(bytes));
  }

  InfoText ratio(String field, double value) {
    return line(field, Decimals.statistic(value, 2));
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
