/// Turns YAML and JSON into a tree, by the rules that hold for every file of Hypha. Each reader of jobs, plans,
/// policies or configurations begins with [YamlDocument#read], and gives the tree its own meaning. Only Hypha's own
/// modules use this package; it is not an API.
@NullMarked
package dev.hypha.yaml.internal;

import org.jspecify.annotations.NullMarked;
