/**
 * A bank example: accounts, and transfers between accounts that either complete or are refunded.
 */
@NullMarked
package dev.trimaran.events.examples.bank;

import org.jspecify.annotations.NullMarked;
