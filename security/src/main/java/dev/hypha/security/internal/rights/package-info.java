/// Decides requests about stored work and nodes by caller, verb and object, and keeps their record. A library
/// describes a request as an [dev.hypha.security.internal.rights.Action], and asks its node's
/// [dev.hypha.security.internal.rights.Gate].
@NullMarked
package dev.hypha.security.internal.rights;

import org.jspecify.annotations.NullMarked;
