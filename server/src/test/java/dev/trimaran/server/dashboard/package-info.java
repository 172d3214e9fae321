/** Tests of the dashboard. */
@NullMarked
package dev.trimaran.server.dashboard;

import org.jspecify.annotations.NullMarked;
