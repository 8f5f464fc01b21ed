/// `hypha cert`, which manages a member's own certificate.
@NullMarked
package dev.hypha.cli.internal.cert;

import org.jspecify.annotations.NullMarked;
