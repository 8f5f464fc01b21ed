/// Measures streams over access logs in files, beside other engines.
@NullMarked
package dev.hypha.bench.files;

import org.jspecify.annotations.NullMarked;
