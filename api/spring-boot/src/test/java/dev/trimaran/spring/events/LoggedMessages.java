package dev.trimaran.spring.events;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Collects what the toolkit and the starter log through {@link System.Logger} until it is closed.
 */
final class LoggedMessages extends Handler implements AutoCloseable {
  private final Logger logger = Logger.getLogger("dev.trimaran");
  private final List<String> messages = new CopyOnWriteArrayList<>();

  LoggedMessages() {
    logger.addHandler(this);
  }

  List<String> containing(String text) {
    return messages.stream().filter(message -> message.contains(text)).toList();
  }

  @Override
  public void publish(LogRecord record) {
    messages.add(record.getMessage());
  }

  @Override
  public void flush() {}

  @Override
  public void close() {
    logger.removeHandler(this);
  }
}
