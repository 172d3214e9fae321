/**
 * A course enrollment example, with rules that span several streams (a dynamic consistency
 * boundary).
 */
@NullMarked
package dev.trimaran.events.examples.course;

import org.jspecify.annotations.NullMarked;
