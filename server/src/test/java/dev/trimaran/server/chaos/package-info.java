/** Tests that inject faults into server processes. */
@NullMarked
package dev.trimaran.server.chaos;

import org.jspecify.annotations.NullMarked;
