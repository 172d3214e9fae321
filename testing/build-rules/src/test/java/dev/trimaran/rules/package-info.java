/**
 * Tests that enforce the project's coding and architecture rules.
 *
 * <pre>
 *   rules on sources (the JDK's own parser)     rules on class files (ArchUnit)
 *     sizes, names, calls, @NullMarked, text      module imports, cycles, parents, purity
 *          SourceTreeTest                              ClassTreeTest
 * </pre>
 *
 * <p>Each rule has a canary: a deliberate violation that the rule must reject. {@code
 * SourceCanariesTest} holds small sources, and {@code dev.trimaran.rules.canary} a small tree of
 * classes, that break each rule once.
 */
@NullMarked
package dev.trimaran.rules;

import org.jspecify.annotations.NullMarked;
