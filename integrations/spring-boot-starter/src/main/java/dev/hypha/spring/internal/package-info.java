/// How the starter reads properties, finds the beans of functions and runs the node. Not for applications.
@NullMarked
package dev.hypha.spring.internal;

import org.jspecify.annotations.NullMarked;
