/// `./hypha sample rollout`. Begin with its `plan.yaml` among the resources.
@NullMarked
package dev.hypha.samples.rollout;

import org.jspecify.annotations.NullMarked;
