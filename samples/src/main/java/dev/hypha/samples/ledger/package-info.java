/// Four companies that do not trust each other approve a release.
@NullMarked
package dev.hypha.samples.ledger;

import org.jspecify.annotations.NullMarked;
