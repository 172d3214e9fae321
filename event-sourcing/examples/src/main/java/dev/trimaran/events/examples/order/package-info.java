/** An order example, with a process manager that enforces a payment deadline. */
@NullMarked
package dev.trimaran.events.examples.order;

import org.jspecify.annotations.NullMarked;
