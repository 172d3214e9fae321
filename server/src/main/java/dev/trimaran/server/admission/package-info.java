/**
 * Takes the memory of connections, calls and requests from the node's account, before any transport
 * allocates it.
 *
 * <pre>
 * accept ------> headers ------> length prefix ----> last byte ------> service
 * CONNECTIONS    REQUESTS        RECEIVE_BUFFERS     REQUESTS, for the parsed form
 * or probe only  or reject       or wait, reject     or wait, reject
 * </pre>
 *
 * <p>A message takes heap only when it is complete, so a client that stops sending holds none. A
 * message that has heap waits for nothing else here, so the two queues cannot deadlock.
 *
 * <p>A slow client is left alone while there is enough memory. While memory is short, the account's
 * guard rejects its unfinished requests, and closes its connection if it reads no replies.
 */
@NullMarked
package dev.trimaran.server.admission;

import org.jspecify.annotations.NullMarked;
