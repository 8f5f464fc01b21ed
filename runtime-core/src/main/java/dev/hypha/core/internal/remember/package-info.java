/// The results that `JoinScope.remember` keeps in a folder. Start at [RememberedResults].
@NullMarked
package dev.hypha.core.internal.remember;

import org.jspecify.annotations.NullMarked;
