/**
 * Copies an object graph into bytes and back, field by field, for Spring's caches.
 *
 * <pre>
 * value ─► GraphWriter ─► bytes ─► GraphReader ─► copy ─► Comparison with the value
 *               └──────► Forms ◄───────┘
 * </pre>
 *
 * A <em>form</em> writes and reads the objects of one class. The bytes name each form and the shape
 * of its class. A name can only select a form that this JVM already has, so the data never loads a
 * class. The {@code Restorer} makes each copied object valid in the reader's JVM, and the {@code
 * Budget} keeps the work proportional to the entry. The writer omits the copy and the comparison if
 * the {@code Fidelity} of every object is exact. See {@code docs/internals/values.md}.
 */
@NullMarked
package dev.trimaran.spring.graph;

import org.jspecify.annotations.NullMarked;
