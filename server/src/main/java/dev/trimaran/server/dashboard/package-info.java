/**
 * The web dashboard of a node: its static files and the HTTP API behind them.
 *
 * <pre>
 *   trace of each group -> FlightRecorder -> /api/node --+
 *   metrics ------------> NodeReport ------> /api/node --+-> Collector -> /api/feed -> browser
 *                            (on every node)                 (on the node that the browser opened)
 * </pre>
 *
 * While a browser is connected, the {@code Collector} polls every node and merges the results into
 * one stream of server-sent events. The dashboard has its own TCP port, served by the JDK's HTTP
 * server with one virtual thread per request. The dashboard's code may therefore block without
 * delaying the event loops of the stores. See {@code docs/dashboard.md}.
 */
@NullMarked
package dev.trimaran.server.dashboard;

import org.jspecify.annotations.NullMarked;
