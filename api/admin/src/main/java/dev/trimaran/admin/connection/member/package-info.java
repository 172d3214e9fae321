/** Lists and changes the members of a cluster. */
@NullMarked
package dev.trimaran.admin.connection.member;

import org.jspecify.annotations.NullMarked;
