/// `hypha policy`, which writes, checks and tests policies.
@NullMarked
package dev.hypha.cli.internal.policy;

import org.jspecify.annotations.NullMarked;
