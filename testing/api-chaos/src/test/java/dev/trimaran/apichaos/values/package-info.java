/**
 * Writes values with one version of a class, and reads them with another.
 *
 * <pre>
 * seed ─► Generator ─► two Versions ─► JavaSource ─► CompiledClasses
 *                           │                              │
 *                           ▼                              ▼
 *                       ReadTable ─► Expectation ◄─── each Place ─► Tally
 * </pre>
 *
 * The {@code ReadTable} works only on descriptions of types and values, and shares no code with the
 * mappers that it checks. See {@code docs/internals/tests.md}.
 */
@NullMarked
package dev.trimaran.apichaos.values;

import org.jspecify.annotations.NullMarked;
