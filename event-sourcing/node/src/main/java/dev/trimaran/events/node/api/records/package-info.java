/**
 * Version 2 of KurrentDB's streams protocol, which appends records to several streams atomically.
 */
@NullMarked
package dev.trimaran.events.node.api.records;

import org.jspecify.annotations.NullMarked;
