/** Creates a local cluster from a backup. */
@NullMarked
package dev.trimaran.admin.local.restore;

import org.jspecify.annotations.NullMarked;
