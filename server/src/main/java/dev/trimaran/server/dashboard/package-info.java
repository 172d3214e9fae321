/**
 * The dashboard of a node: the page, and what it asks for.
 *
 * <pre>
 *   trace of each group -> FlightRecorder -> /api/node --+
 *   figures ------------> NodeReport ------> /api/node --+-> Collector -> /api/feed -> page
 *                            of every node                   of the node that serves the page
 * </pre>
 *
 * <p>It has a port of its own, on the JDK's web server with a virtual thread for each request. So
 * its code may block, and costs the stores' loops nothing. See docs/dashboard.md.
 */
@NullMarked
package dev.trimaran.server.dashboard;

import org.jspecify.annotations.NullMarked;
