/** The scenario {@code trimaran chaos api}: its processes, its faults and its report. */
@NullMarked
package dev.trimaran.apichaos.run;

import org.jspecify.annotations.NullMarked;
