/** A small client of Redis's protocol: one request and its reply. */
@NullMarked
package dev.trimaran.chaos.process.resp;

import org.jspecify.annotations.NullMarked;
