package dev.hypha.rollout.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.rollout.spi.ConfigurationStore;
import dev.hypha.rollout.spi.Step;
import dev.hypha.rollout.spi.StepContext;
import dev.hypha.text.Options;
import java.io.IOException;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The step `set-configuration`: replaces a document, or sets and removes keys in it.
///
/// The snapshot is the whole document. A note of the task has the digest of what it last wrote to the target, and
/// during a write also of what was there before. Any other content is a conflict.
final class SetConfiguration implements Step {
    private static final String ABSENT = "absent";

    private final URI target;
    private final ConfigurationStore store;
    private final Edit edit;

    /// What the step changes.
    ///
    /// @param format `json`, `properties`, or empty to tell from the document
    private record Edit(Optional<String> content, Map<String, Object> set, List<String> remove, String format) {}

    private SetConfiguration(URI target, ConfigurationStore store, Edit edit) {
        this.target = target;
        this.store = store;
        this.edit = edit;
    }

    static Step of(Options options, Map<String, ConfigurationStore> stores, AllowList allowed) {
        String typed = options.text("target");
        Optional<URI> target = allowed.address(options, "target", typed);
        String ending = Options.bare(target.map(URI::getPath).orElse("")).replaceFirst("(?s).*[./]", "");
        Edit edit = new Edit(
                options.value("content").map(value -> value instanceof String text ? text : Texts.json(value)),
                Document.flatten(options.map("set")),
                options.texts("remove"),
                Options.bare(
                        options.text("format", ending.matches("json|properties|ya?ml|xml|toml|ini") ? ending : "")));
        if (edit.content().isEmpty() == (edit.set().isEmpty() && edit.remove().isEmpty())) {
            options.problem(
                    "set",
                    "and 'remove' change keys, and 'content' replaces the document; use exactly one of the two ways");
        } else if (edit.content().isEmpty() && !edit.format().matches("|json|properties")) {
            options.problem(
                    "format",
                    "must be json or properties to change keys, was '" + edit.format()
                            + "'; 'content' replaces any document");
        }
        Optional<ConfigurationStore> store = target.map(uri -> stores.get(uri.getScheme()));
        if (target.isPresent() && store.isEmpty()) {
            options.problem("target", "must begin with one of " + stores.keySet() + ", was '" + typed + "'");
        }
        return store.isPresent() ? new SetConfiguration(target.orElseThrow(), store.get(), edit) : _ -> {};
    }

    @Override
    public void run(StepContext context) throws Exception {
        Optional<byte[]> current = store.read(target);
        checkUntouched(current, context);
        byte[] next = edited(current);
        // One more byte tells an empty document from a missing one.
        context.saveSnapshot(
                current.map(bytes -> Arrays.copyOf(bytes, bytes.length + 1)).orElse(new byte[0]));
        replace(current, Optional.of(next), context);
    }

    @Override
    public void restore(StepContext context) throws Exception {
        Optional<byte[]> snapshot = context.snapshot();
        if (snapshot.isEmpty() || context.note(target.toString()).isEmpty()) {
            return; // it has written nothing
        }
        Optional<byte[]> before =
                snapshot.filter(bytes -> bytes.length > 0).map(bytes -> Arrays.copyOf(bytes, bytes.length - 1));
        Optional<byte[]> current = store.read(target);
        if (digest(current).equals(digest(before))) {
            fence(current, context);
        } else {
            checkUntouched(current, context);
            replace(current, before, context);
        }
    }

    /// Shows the token to the store. A store that has refused the change may refuse this too, which must not keep
    /// the earlier steps from being restored.
    private void fence(Optional<byte[]> current, StepContext context) throws Exception {
        try {
            replace(current, current, context);
        } catch (IOException e) {
            if (!digest(store.read(target)).equals(digest(current))) {
                throw e;
            }
        }
    }

    @Override
    public void verify(StepContext context) throws Exception {
        checkUntouched(store.read(target), context);
    }

    private void checkUntouched(Optional<byte[]> current, StepContext context) {
        if (!context.overwrites()
                && context.note(target.toString())
                        .filter(known -> !known.contains(digest(current)))
                        .isPresent()) {
            throw conflict();
        }
    }

    private void replace(Optional<byte[]> current, Optional<byte[]> next, StepContext context) throws Exception {
        String either = digest(current) + " " + digest(next);
        context.note(target.toString(), either);
        if (!store.write(target, next, found -> either.contains(digest(found)), context)) {
            throw conflict();
        }
        Optional<byte[]> stored = store.read(target);
        context.note(target.toString(), digest(isReformatted(next, stored) ? stored : next));
    }

    /// A service may return the same JSON in another layout.
    private static boolean isReformatted(Optional<byte[]> written, Optional<byte[]> stored) {
        try {
            return written.isPresent()
                    && stored.isPresent()
                    && Document.of(written.get())
                            .values(true)
                            .equals(Document.of(stored.get()).values(true));
        } catch (IOException notJson) {
            return false;
        }
    }

    private IllegalStateException conflict() {
        return new IllegalStateException("HYP-ROLL-004 somebody else has changed " + target
                + "; look at it, and add --overwrite to the retry or rollback to replace it");
    }

    private static String digest(Optional<byte[]> content) {
        return content.map(Texts::digest).orElse(ABSENT);
    }

    private byte[] edited(Optional<byte[]> current) throws IOException {
        return edit.content().isPresent()
                ? edit.content().get().getBytes(UTF_8)
                : Document.of(current.orElse(new byte[0])).edit(isJson(current), edit.set(), edit.remove());
    }

    /// Any text can be read as properties, so that format is never guessed.
    private boolean isJson(Optional<byte[]> current) throws IOException {
        if (edit.format().isEmpty() && current.filter(Document::isJson).isEmpty()) {
            throw new IOException("the format of " + target
                    + " is not known; add 'format: json' or 'format: properties' to the step");
        }
        return !edit.format().equals("properties");
    }

    @Override
    public Set<String> touches() {
        return Set.of(target.toString());
    }

    @Override
    public List<Difference> preview(Map<String, byte[]> assumed) throws Exception {
        Optional<byte[]> current = assumed.containsKey(target.toString())
                ? Optional.ofNullable(assumed.get(target.toString()))
                : store.read(target);
        byte[] next = edited(current);
        assumed.put(target.toString(), next);
        Stream<Difference> all = Stream.of(new Difference(
                target.toString(), current.map(bytes -> Document.of(bytes).text()), edit.content()));
        if (edit.content().isEmpty()) {
            Map<String, String> before =
                    Document.of(current.orElse(new byte[0])).values(isJson(current));
            Map<String, String> after = Document.of(next).values(isJson(current));
            all = Stream.concat(before.keySet().stream(), after.keySet().stream())
                    .distinct()
                    .sorted()
                    .map(key -> new Difference(
                            key + " in " + target,
                            Optional.ofNullable(before.get(key)),
                            Optional.ofNullable(after.get(key))));
        }
        return all.filter(each -> !each.before().equals(each.after())).toList();
    }
}
