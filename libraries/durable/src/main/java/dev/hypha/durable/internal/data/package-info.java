/// The stored forms of calls, failures and values. The names of their records' components are part of the format.
@NullMarked
package dev.hypha.durable.internal.data;

import org.jspecify.annotations.NullMarked;
