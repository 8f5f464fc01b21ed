/// Tests of Hypha's two guarantees: programs that were written for a released version still work, and its nodes form
/// one cluster with current ones.
///
/// A released version is a folder of jars below `released/`, as they were built at that time. The tests inspect
/// the jars and run them, and read what `write-fixtures` had them write.
///
/// [ExamplesTest] also checks that the examples in documents and comments compile. It is here because this module has
/// every other one on its class path.
package dev.hypha.compatibility;
