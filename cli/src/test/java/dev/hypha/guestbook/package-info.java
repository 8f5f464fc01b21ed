/// A small library with all that a library can have: keys, a metric, permissions, routes and a screen. "Add a library"
/// in `docs/extending.md` explains it. Its service files are in `src/test/resources/guestbook`, so it is only active
/// in the jar that [dev.hypha.guestbook.GuestbookTest] packs.
package dev.hypha.guestbook;
