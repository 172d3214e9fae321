package dev.trimaran.learn.views;

import dev.trimaran.learn.show.ShowEvent;

/**
 * A stored event of a show.
 *
 * @param position the event's index among the events of all shows, starting at 0 and without gaps
 */
public record Recorded(long position, String show, ShowEvent event) {}
