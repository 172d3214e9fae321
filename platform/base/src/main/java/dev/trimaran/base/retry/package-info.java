/**
 * The failover policy of the clients. A client stays with one node until that node fails. A call
 * then proceeds in rounds: it tries each node without a pause, and backs off between rounds. Which
 * failures allow another attempt depends on the protocol, so each client decides that itself.
 *
 * <p>This package is public only for Trimaran's own modules, and may change in any release.
 */
@NullMarked
package dev.trimaran.base.retry;

import org.jspecify.annotations.NullMarked;
