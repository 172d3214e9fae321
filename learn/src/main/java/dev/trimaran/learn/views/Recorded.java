package dev.trimaran.learn.views;

import dev.trimaran.learn.show.ShowEvent;

/**
 * An event of a show.
 *
 * @param position among the events of all shows: from 0, without gaps
 */
public record Recorded(long position, String show, ShowEvent event) {}
