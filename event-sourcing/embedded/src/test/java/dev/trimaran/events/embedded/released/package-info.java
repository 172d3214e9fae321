/** Opens the data that an application stored with an earlier release. */
@NullMarked
package dev.trimaran.events.embedded.released;

import org.jspecify.annotations.NullMarked;
