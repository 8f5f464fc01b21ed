/// Carries the files in the arguments and results of calls. Unlike shared values they go only between a caller and its
/// callee, as frames of their connection, and are not hashed before they travel.
@NullMarked
package dev.hypha.blobs.internal.files;

import org.jspecify.annotations.NullMarked;
