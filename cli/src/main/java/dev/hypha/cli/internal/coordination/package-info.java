/// `hypha coordination`, `lock`, `register` and `topic`.
@NullMarked
package dev.hypha.cli.internal.coordination;

import org.jspecify.annotations.NullMarked;
