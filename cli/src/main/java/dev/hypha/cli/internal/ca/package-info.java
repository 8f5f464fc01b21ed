/// `hypha ca`, which manages a certificate authority.
@NullMarked
package dev.hypha.cli.internal.ca;

import org.jspecify.annotations.NullMarked;
