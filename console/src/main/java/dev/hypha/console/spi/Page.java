package dev.hypha.console.spi;

import java.net.URL;
import java.util.Objects;

/// A screen of the web console.
///
/// @param name the first segment of its address, such as `jobs` for `#/jobs/ranks-1f`; small letters and hyphens
/// @param title its label in the navigation
/// @param script an ES module whose default export is a Preact component; `docs/extending.md` lists what it can import
public record Page(String name, String title, URL script) {
    /// A group of screens in the navigation.
    public enum Group {
        /// What the cluster runs, such as tasks and jobs.
        WORK,
        /// The cluster itself, such as its nodes.
        CLUSTER,
        /// What the cluster stores.
        DATA
    }

    /// Checks the name.
    public Page {
        if (!name.matches("[a-z][a-z-]*")) {
            throw new IllegalArgumentException("the name of a page has small letters and hyphens, was '" + name + "'");
        }
    }

    /// A page whose script is the resource `NAME.js` in the package of a class.
    ///
    /// @param name the name of the page
    /// @param title its label in the navigation
    /// @param owner the class
    /// @return the page
    public static Page of(String name, String title, Class<?> owner) {
        return new Page(
                name,
                title,
                Objects.requireNonNull(
                        owner.getResource(name + ".js"), () -> "there is no " + name + ".js beside " + owner));
    }
}
