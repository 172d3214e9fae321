/** Tests of the state machine's files. */
@NullMarked
package dev.trimaran.events.node.machine;

import org.jspecify.annotations.NullMarked;
