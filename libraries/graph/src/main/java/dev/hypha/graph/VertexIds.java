package dev.hypha.graph;

import dev.hypha.graph.internal.Warnings;

/// Relates the ids of a graph's vertices to the numbers with which programs compute.
///
/// An id that is a number is its own number. The ids of a [TextIdSource] are numbered from 0, in the order of their
/// Unicode code points, so the smallest number is that of the first text.
public interface VertexIds {
    /// Of a graph whose ids are numbers.
    VertexIds NUMBERS = new VertexIds() {
        @Override
        public long numberOf(String id) {
            try {
                return Long.parseLong(id);
            } catch (NumberFormatException e) {
                throw new GraphException(
                        GraphException.Kind.SPECIFICATION,
                        "the id '" + id + "' is no whole number. " + Warnings.TEXT_IDS_REMEDY);
            }
        }

        @Override
        public Object idOf(long number) {
            return number;
        }
    };

    /// The number of a vertex.
    ///
    /// @param id its id, as in a file
    /// @return the number
    /// @throws GraphException if the ids are texts and the graph has no such vertex, or if a number is needed
    long numberOf(String id);

    /// The id of a vertex.
    ///
    /// @param number its number
    /// @return a `Long` or a `String`
    Object idOf(long number);
}
