/// The client of buckets, and the checkpoint store on it.
@NullMarked
package dev.hypha.storage.s3.internal;

import org.jspecify.annotations.NullMarked;
