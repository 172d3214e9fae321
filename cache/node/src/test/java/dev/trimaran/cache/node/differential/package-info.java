/**
 * The differential test: the same random commands go to Debian's redis-server and to our node over
 * sockets, and the raw replies are compared. The comparison is independent of the cache's code; any
 * two servers that speak RESP can be compared.
 *
 * <pre>
 * differential/*.txt -> CommandGrammar -> Sequences --Step--> SequenceRun --Command--> both servers
 *                                           ComparisonRule: do the two Answers agree?
 *                                           ServerContents: is the same data left?
 *                                           Shrinker:       the shortest steps that still differ
 * </pre>
 *
 * <p>differential/README.md in the test resources explains how to run it and write the tables, and
 * lists the intentional differences.
 */
@NullMarked
package dev.trimaran.cache.node.differential;

import org.jspecify.annotations.NullMarked;
