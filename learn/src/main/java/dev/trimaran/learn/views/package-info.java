/** The interfaces for weeks 11 and 12: read models that are built from the events of all shows. */
@NullMarked
package dev.trimaran.learn.views;

import org.jspecify.annotations.NullMarked;
