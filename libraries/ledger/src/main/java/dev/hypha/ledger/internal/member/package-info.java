/// A running member, and the way from a program to it.
@NullMarked
package dev.hypha.ledger.internal.member;

import org.jspecify.annotations.NullMarked;
