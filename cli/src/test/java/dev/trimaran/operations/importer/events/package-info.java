/** Importer tests that need a server and the CLI. */
@NullMarked
package dev.trimaran.operations.importer.events;

import org.jspecify.annotations.NullMarked;
