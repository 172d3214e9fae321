/**
 * Jobs that start at most once for each period. At a planned time, every instance tries to claim
 * the period with one transaction:
 *
 * <pre>
 * if    jobs/NAME/period is unchanged since it was read as earlier, and jobs/NAME/lock/ is empty
 * then  put jobs/NAME/period = the planned time; put jobs/NAME/lock/OWN with the session's lease
 * else  get jobs/NAME/lock/OWN, which exists if an earlier attempt succeeded and lost its reply
 * </pre>
 */
@NullMarked
package dev.trimaran.client.job;

import org.jspecify.annotations.NullMarked;
