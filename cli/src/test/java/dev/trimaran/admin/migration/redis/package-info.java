/** Importer tests that need a server and the CLI. */
@NullMarked
package dev.trimaran.admin.migration.redis;

import org.jspecify.annotations.NullMarked;
