/// Buckets of S3 and stores like it: [S3Storage] has the settings, and [LocalS3] is a server for tests.
@NullMarked
package dev.hypha.storage.s3;

import org.jspecify.annotations.NullMarked;
