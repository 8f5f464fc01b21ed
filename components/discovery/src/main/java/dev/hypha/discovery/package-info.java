/// Ways to find the endpoints of other nodes: a fixed list, a file, DNS, mDNS, Consul, or several of them together.
///
/// Start at [Discovery]; [dev.hypha.discovery.DiscoverySpec] creates one from its text in a configuration. The results
/// are only candidates: whether a node is a member, and under which name, is decided when a connection to it is
/// authenticated.
///
/// Most tests of this package are in the module `testkit`, in the same package, because their contract suite is there
/// and `testkit` depends on this module.
@NullMarked
package dev.hypha.discovery;

import org.jspecify.annotations.NullMarked;
