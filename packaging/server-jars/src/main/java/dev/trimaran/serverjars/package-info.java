/** The server and its libraries as nested jars, for embedded members and the test cluster. */
@NullMarked
package dev.trimaran.serverjars;

import org.jspecify.annotations.NullMarked;
