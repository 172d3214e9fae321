/**
 * Finds resources that grow with uptime or history while the live data stays constant. See {@code
 * docs/internals/tests.md}.
 */
@NullMarked
package dev.trimaran.apichaos.uptime;

import org.jspecify.annotations.NullMarked;
