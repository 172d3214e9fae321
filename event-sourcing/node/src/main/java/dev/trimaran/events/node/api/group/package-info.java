/** The persistent subscriptions service, which connects clients to consumer groups. */
@NullMarked
package dev.trimaran.events.node.api.group;

import org.jspecify.annotations.NullMarked;
