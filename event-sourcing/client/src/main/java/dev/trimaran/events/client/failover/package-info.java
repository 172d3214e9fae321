/**
 * Client-side failover for the event store. The toolkit, the CLI and the chaos tests all send their
 * requests through a {@link dev.trimaran.events.client.failover.FailoverClient}. They differ only
 * in how they find the nodes and in their {@link dev.trimaran.events.client.failover.RetryPolicy}.
 *
 * <pre>
 *   FailoverClient ──┬── NodeSelector   chooses the node, and follows redirects to the leader
 *                    ├── CallFailure    classifies an error, and reports whether it had an effect
 *                    └── RetryPolicy    decides whether and when to try again
 * </pre>
 *
 * <p>This package is public only for Trimaran's own modules, and may change in any release.
 */
@NullMarked
package dev.trimaran.events.client.failover;

import org.jspecify.annotations.NullMarked;
