/**
 * Regular expressions for filtering events by stream name or type. Clients use .NET syntax, as they
 * do with KurrentDB. Matching takes time linear in the length of the input, so no expression can
 * stall a node.
 */
@NullMarked
package dev.trimaran.events.node.filter;

import org.jspecify.annotations.NullMarked;
