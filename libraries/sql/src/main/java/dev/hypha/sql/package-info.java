/// SQL over the state of a cluster and the files of its nodes. Begin with [Sql]; `docs/sql.md` is the guide.
@NullMarked
package dev.hypha.sql;

import org.jspecify.annotations.NullMarked;
