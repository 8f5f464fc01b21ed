package dev.hypha.rollout.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.rollout.spi.ConfigurationStore;
import dev.hypha.rollout.spi.Step;
import dev.hypha.rollout.spi.StepContext;
import dev.hypha.text.Options;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/// The step `set-configuration`: replaces a document, or sets and removes keys in it.
///
/// The snapshot is the whole document. A note of the task has the digest of what the target had after its last write,
/// and during a write also of what was there before. Any other content is a conflict, and so is a write that would
/// undo a change of a newer plan.
record SetConfiguration(URI target, ConfigurationStore store, DocumentEdit edit) implements Step {
    static final String TYPE = "set-configuration";

    private static final String ABSENT = "absent";
    private static final Set<String> EMPTY = Set.of("", "\"\"");
    private static final int SERVICE_KEYS_MAX = 8;

    /// A document as a service has stored it.
    ///
    /// @param keys those that the service has set by itself, such as the time of the change
    /// @param digest of the values of all other keys
    private record Stamped(Set<String> keys, String digest) {}

    static Step of(Options options, Map<String, ConfigurationStore> stores, AllowList allowed) {
        String typed = options.text("target");
        Optional<URI> target = allowed.address(options, "target", typed);
        DocumentEdit edit = DocumentEdit.of(options, target);
        Optional<ConfigurationStore> store = target.map(uri -> stores.get(uri.getScheme()));
        if (target.isPresent() && store.isEmpty()) {
            options.problem("target", "must begin with one of " + stores.keySet() + ", was '" + typed + "'");
        }
        return store.isPresent() ? new SetConfiguration(target.orElseThrow(), store.get(), edit) : _ -> {};
    }

    void review(Review review) {
        edit.misfit().ifPresent(review::refuse);
        if (store instanceof HttpConfiguration) {
            Http.review(target, review);
        } else if (store instanceof FileConfiguration files) {
            files.review(target, review);
            if (target.getAuthority() == null && target.getQuery() == null && Files.notExists(Path.of(target))) {
                review.warn(isNew());
            }
        }
    }

    private String isNew() {
        return target + " does not exist, so the step creates it"
                + (edit.content().isEmpty() ? " with only the keys that it sets" : "") + "; check the name";
    }

    @Override
    public void run(StepContext context) throws Exception {
        Optional<byte[]> current = store.read(target);
        checkUntouched(current, context);
        byte[] next = edit.apply(current);
        List<NewerTask> undone = context.overwrites() ? List.of() : undoneBy(current, Optional.of(next), context);
        if (!undone.isEmpty()) {
            throw undone.getLast().conflict(target.toString());
        }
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
            return;
        }
        checkUntouched(current, context);
        if (context instanceof RunningStep running) {
            // Before the write: after it, a driver that repeats the step could no longer tell.
            for (NewerTask each : undoneBy(current, before, context)) {
                running.withdrawVersion(each);
            }
        }
        replace(current, before, context);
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

    private void checkUntouched(Optional<byte[]> current, StepContext context) throws InterruptedException {
        if (context.overwrites()
                || context.note(target.toString())
                        .map(known -> known.contains(digest(current)))
                        .orElse(true)
                || context.note(stampedNote())
                        .filter(note -> !note.isEmpty())
                        .map(note -> Texts.read(note, Stamped.class))
                        .filter(known -> stamped(current, known.keys()).equals(Optional.of(known)))
                        .isPresent()) {
            return;
        }
        List<NewerTask> writers = newerWriters(context);
        throw writers.isEmpty() ? conflict() : writers.getLast().conflict(target.toString());
    }

    private List<NewerTask> newerWriters(StepContext context) throws InterruptedException {
        return context instanceof RunningStep running
                ? running.newerTasks().stream()
                        .filter(each -> each.hasWritten(target))
                        .toList()
                : List.of();
    }

    /// The tasks of newer plans that have given a key a value which this write would change.
    private List<NewerTask> undoneBy(Optional<byte[]> current, Optional<byte[]> next, StepContext context)
            throws InterruptedException {
        List<NewerTask> undone = new ArrayList<>();
        byte[] ours = next.orElse(new byte[0]);
        for (NewerTask each : newerWriters(context)) {
            try {
                byte[] theirs = ours;
                for (Step step : each.begunSteps()) {
                    if (step instanceof SetConfiguration other && other.target().equals(target)) {
                        theirs = other.edit().apply(Optional.of(theirs));
                    }
                }
                if (!Collections.disjoint(
                        edit.differingKeys(current.orElse(new byte[0]), ours), edit.differingKeys(theirs, ours))) {
                    undone.add(each);
                }
            } catch (IOException theirChangeNoLongerFits) {
                undone.add(each);
            }
        }
        return undone;
    }

    private void replace(Optional<byte[]> current, Optional<byte[]> next, StepContext context) throws Exception {
        String either = digest(current) + " " + digest(next);
        context.note(target.toString(), either);
        if (!store.write(target, next, found -> either.contains(digest(found)), context)) {
            throw conflict();
        }
        // A file has what was written. A service may change the layout, and add fields.
        Optional<byte[]> stored = store instanceof FileConfiguration ? next : store.read(target);
        context.note(target.toString(), digest(stored));
        String stamped = "";
        if (stored.isPresent() && next.isPresent() && !Arrays.equals(stored.get(), next.get())) {
            stamped = Optional.of(edit.differingKeys(stored.get(), next.get()))
                    .filter(keys -> keys.size() <= SERVICE_KEYS_MAX)
                    .flatMap(keys -> stamped(stored, keys))
                    .map(Texts::json)
                    .orElse("");
        }
        if (!stamped.equals(context.note(stampedNote()).orElse(""))) {
            context.note(stampedNote(), stamped);
        }
    }

    private String stampedNote() {
        return "stamped " + Texts.digest(target.toString().getBytes(UTF_8));
    }

    private Optional<Stamped> stamped(Optional<byte[]> document, Set<String> keys) {
        try {
            Map<String, String> values =
                    Document.of(document.orElse(new byte[0])).values(edit.formatOf(document));
            values.keySet().removeAll(keys);
            return Optional.of(new Stamped(keys, Texts.digest(Texts.json(values).getBytes(UTF_8))));
        } catch (IOException | IllegalArgumentException hasNoKeys) {
            return Optional.empty();
        }
    }

    private IllegalStateException conflict() {
        return new IllegalStateException("HYP-ROLL-004 somebody else has changed " + target
                + "; look at it, and add --overwrite to the retry or rollback to replace it");
    }

    private static String digest(Optional<byte[]> content) {
        return content.map(Texts::digest).orElse(ABSENT);
    }

    @Override
    public Set<String> touches() {
        return Set.of(target.toString());
    }

    @Override
    public List<Difference> preview(Map<String, byte[]> assumed) throws Exception {
        return preview(assumed, _ -> {});
    }

    /// Describes the change.
    ///
    /// @param warnings receives what [#review] cannot know, because it reads no documents
    List<Difference> preview(Map<String, byte[]> assumed, Consumer<String> warnings) throws Exception {
        Optional<byte[]> current = assumed.containsKey(target.toString())
                ? Optional.ofNullable(assumed.get(target.toString()))
                : store.read(target);
        if (current.isEmpty() && !(store instanceof FileConfiguration)) {
            warnings.accept(isNew());
        }
        byte[] next = edit.apply(current);
        assumed.put(target.toString(), next);
        List<Difference> all = new ArrayList<>();
        if (edit.content().isPresent()) {
            all.add(new Difference(
                    target.toString(),
                    current.map(bytes -> Document.of(bytes).text()),
                    Optional.of(new String(next, UTF_8))));
        } else {
            Map<String, String> before =
                    Document.of(current.orElse(new byte[0])).values(edit.formatOf(current));
            Map<String, String> after = Document.of(next).values(edit.formatOf(current));
            Set<String> keys = new TreeSet<>(before.keySet());
            keys.addAll(after.keySet());
            after.forEach((key, value) -> {
                if (EMPTY.contains(value) && !value.equals(before.get(key))) {
                    warnings.accept(
                            "'" + key + "' in " + target + " gets an empty value; check that its setting has one");
                }
            });
            if (edit.formatOf(current) != Document.Format.PROPERTIES) {
                keys.stream()
                        .filter(key -> !before.containsKey(key) && key.matches(".*\\[\\d+].*"))
                        .forEach(key -> warnings.accept(target + " has no list for '" + key
                                + "', so the brackets become part of a new key; set the whole list"));
            }
            keys.forEach(key -> all.add(new Difference(
                    key + " in " + target, Optional.ofNullable(before.get(key)), Optional.ofNullable(after.get(key)))));
        }
        return all.stream().filter(each -> !each.before().equals(each.after())).toList();
    }
}
