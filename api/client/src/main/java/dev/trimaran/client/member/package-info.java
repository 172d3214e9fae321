/** Lists and changes the members of a cluster. */
@NullMarked
package dev.trimaran.client.member;

import org.jspecify.annotations.NullMarked;
