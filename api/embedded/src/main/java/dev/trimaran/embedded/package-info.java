/**
 * A member of a Trimaran cluster inside an application. {@code MemberBuilder} finds this instance
 * in the member list and derives a server's settings. {@code ServerThread} runs that server behind
 * a class loader, and the application reaches it with the ordinary client. See {@code
 * docs/java/embedded.md}.
 */
@NullMarked
package dev.trimaran.embedded;

import org.jspecify.annotations.NullMarked;
