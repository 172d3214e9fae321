/**
 * Regular expressions for filters. Clients use .NET syntax, as KurrentDB expects. Matching takes
 * time linear in the length of the name, so no expression can stall a node.
 */
@NullMarked
package dev.trimaran.events.node.filter;

import org.jspecify.annotations.NullMarked;
