/** One checker for each guarantee of the Java API. A checker is a pure function of a history. */
@NullMarked
package dev.trimaran.apichaos.check;

import org.jspecify.annotations.NullMarked;
