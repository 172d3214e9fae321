/**
 * Operation histories: the requests that clients sent, their timing and their results. A history is
 * recorded during a run, verified by checkers afterwards, and stored as JSON lines.
 */
@NullMarked
package dev.trimaran.chaos.history;

import org.jspecify.annotations.NullMarked;
