/// Checks the user's jars, and gives the functions their own versions of libraries.
@NullMarked
package dev.hypha.cli.internal.classpath;

import org.jspecify.annotations.NullMarked;
