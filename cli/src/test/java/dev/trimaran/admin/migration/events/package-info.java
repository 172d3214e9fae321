/** Tests of an importer that need a server and the command. */
@NullMarked
package dev.trimaran.admin.migration.events;

import org.jspecify.annotations.NullMarked;
