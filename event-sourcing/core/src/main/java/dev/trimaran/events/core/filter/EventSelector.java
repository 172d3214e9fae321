package dev.trimaran.events.core.filter;

/** Decides which events of one page a reader needs, before their data is copied from the log. */
@FunctionalInterface
public interface EventSelector {

  EventSelector ALL = (position, stream, type) -> true;

  boolean selects(long position, String stream, String type);
}
