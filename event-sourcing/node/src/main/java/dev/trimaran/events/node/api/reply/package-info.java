/** Sends responses at the pace of the client, and packs several messages into one buffer. */
@NullMarked
package dev.trimaran.events.node.api.reply;

import org.jspecify.annotations.NullMarked;
