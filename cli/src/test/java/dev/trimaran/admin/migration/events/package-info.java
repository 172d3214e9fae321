/** Importer tests that need a server and the CLI. */
@NullMarked
package dev.trimaran.admin.migration.events;

import org.jspecify.annotations.NullMarked;
