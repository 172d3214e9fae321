/** Lists and changes the members of a cluster. */
@NullMarked
package dev.trimaran.operations.connection.member;

import org.jspecify.annotations.NullMarked;
