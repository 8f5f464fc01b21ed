package dev.hypha.stream.internal.files;

import java.io.IOException;
import java.util.Optional;

/// Decides where a file without a [Cursor] continues: at the mark of a file that it was or repeats, or at its top.
final class Starts {
    /// Unpacking takes long, so a compressed file must be silent for this time first.
    private static final long PACKING_MILLIS = 500;

    /// The workers wait while a file is compared, so larger ones are not.
    private static final long VERIFIED_MAX = 256 << 20;

    /// The order in which files are examined.
    enum Pass {
        /// Files claim their marks, the largest first. Copies wait, so that they do not take the mark of a third file.
        ORIGINALS,
        /// The other wanted files claim a mark, or begin.
        WANTED,
        /// The remaining marks may belong to files that were rotated to other names.
        UNWANTED
    }

    private final FileSettings settings;
    private final UnclaimedMarks unclaimed;
    private final CopyDetector copies;
    private final Warnings warnings;
    private final Growth growth = new Growth();
    private final Rewrites rewrites;
    private long now;

    Starts(FileSettings settings, UnclaimedMarks unclaimed, CopyDetector copies, Warnings warnings) {
        this.settings = settings;
        this.unclaimed = unclaimed;
        this.copies = copies;
        this.warnings = warnings;
        this.rewrites = new Rewrites(growth, warnings, settings.follows());
    }

    void beginScan(long time) {
        now = time;
        growth.beginScan(time);
        rewrites.beginScan();
    }

    /// Returns nothing if a later pass decides.
    Optional<Start> of(FileStat seen, OpenFile file, Head<?> head, Pass pass, Listing listing) throws IOException {
        if (file instanceof GzipFile packed) {
            Optional<Mark> done = unclaimed.claimPacked(Mark.groupOf(head.hash()), seen);
            if (done.isPresent()) {
                return Optional.of(new Start.At(done.get().goneFor(0)));
            } else if (pass == Pass.ORIGINALS
                    || (pass == Pass.UNWANTED && !unclaimed.hasFresh(Mark.groupOf(head.hash())))) {
                return Optional.<Start>of(new Start.Not()).filter(_ -> pass == Pass.UNWANTED);
            }
            Optional<Start> unread = unlessUnpacked(seen, packed, head);
            if (unread.isPresent()) {
                return unread;
            }
        }
        if (pass != Pass.ORIGINALS
                || (unclaimed.hasFresh(Mark.groupOf(head.hash())) && !copies.repeatsAny(head.hash(), file))) {
            long size = file.size();
            Optional<Mark> mark =
                    unclaimed.claim(head.hash(), seen, file, each -> mayBeCopy(seen, size, each, listing));
            if (mark.isPresent()) {
                return Optional.of(new Start.At(claimed(seen, file, head, mark.get())));
            }
        }
        return switch (pass) {
            case ORIGINALS -> Optional.empty();
            case WANTED -> Optional.of(unmarked(seen, file, head));
            case UNWANTED -> Optional.of(new Start.Not());
        };
    }

    private Optional<Start> unlessUnpacked(FileStat seen, GzipFile file, Head<?> head) throws IOException {
        if (settings.follows()
                && (!growth.isSilent(seen, PACKING_MILLIS)
                        || (!growth.hasSettled(seen) && copies.holdOriginals(head.hash(), file)))) {
            return Optional.of(new Start.Later("may still be being packed"));
        }
        var _ = file.size();
        if (settings.follows() && file.isCutOff()) {
            warnings.warn(seen.name() + " is cut off, and is not read until it is complete");
            return Optional.of(new Start.Not());
        }
        Optional<String> problem = file.damage().or(head::refusal);
        return problem.isEmpty()
                ? Optional.empty()
                : Optional.of(new Start.At(Mark.at(head, seen.id(), file, head.start()), problem));
    }

    /// A few equal lines do not show that a file with another name continues a deleted one, unless a rotation can
    /// explain it.
    private boolean mayBeCopy(FileStat seen, long size, Mark mark, Listing listing) {
        FileId id = mark.id();
        boolean mayBe = !id.isKnown()
                || !mark.isShort()
                || size == mark.offset()
                || (id.inode() & 1) != (seen.id().inode() & 1)
                || listing.hasName(id)
                || listing.hasInode(id)
                || seen.shorterNames().anyMatch(name -> name == id.name());
        if (!mayBe && seen.isWanted() && growth.isFirstSight(seen)) {
            warnings.warn(
                    seen.name() + " begins with the lines of a file that has just gone, and is read as a new file");
        }
        return mayBe;
    }

    private Mark claimed(FileStat seen, OpenFile file, Head<?> head, Mark mark) throws IOException {
        boolean isOther = mark.id().isKnown() && mark.id().inode() != seen.id().inode();
        if (isOther && mark.details().goneHours() > 0) {
            warnings.warn(seen.name() + " has the first " + mark.offset()
                    + " bytes of a file that was read before; these are not read again");
        }
        Mark present = mark.goneFor(0).withPacked(0);
        if (mark.isShort()) {
            return present.withSum(Checksum.of(file, 0, mark.offset()));
        }
        return isOther || settings.isTable() ? verified(seen, file, head, present) : present;
    }

    /// Compares all bytes before a mark, where the check only covers the last ones.
    ///
    /// @return the mark, or the top of a table that was edited
    Mark verified(FileStat seen, OpenFile file, Head<?> head, Mark mark) throws IOException {
        if (mark.isShort() || (mark.offset() > VERIFIED_MAX && !settings.isTable())) {
            return mark;
        }
        long sum = Checksum.of(file, 0, mark.offset());
        if (sum != mark.details().sum() && mark.details().sum() != Checksum.UNKNOWN) {
            if (settings.isTable()) {
                return Mark.at(head, seen.id(), file, head.start());
            }
            warnings.warn(seen.name() + " was edited above byte " + mark.offset()
                    + ", up to which it has been read; the job does not read the changes");
        }
        return mark.withSum(sum);
    }

    private Start unmarked(FileStat seen, OpenFile file, Head<?> head) throws IOException {
        Optional<Mark> namesake = unclaimed.namesake(Mark.groupOf(head.hash()), seen.id());
        boolean mayRepeat = copies.repeatsAny(head.hash(), file);
        if (mayRepeat && settings.follows() && !growth.hasSettled(seen) && copies.holdOriginals(head.hash(), file)) {
            return new Start.Later("may be the copy of a file that is being rotated");
        }
        Optional<Cursor<?>> original = mayRepeat && !settings.readsCopies().orElse(false)
                ? copies.namedOriginal(seen, head.hash(), file)
                : Optional.empty();
        if (original.isPresent()) {
            return copy(seen, file, head, original.get());
        }
        if (namesake.isPresent()) {
            Optional<Start> rewritten = settings.isTable() || head.refusal().isPresent()
                    ? Optional.empty()
                    : rewrites.decide(seen, file, head, namesake.get(), now);
            if (rewritten.orElse(null) instanceof Start.At || settings.isTable()) {
                unclaimed.remove(namesake.get());
            }
            if (rewritten.isPresent()) {
                return rewritten.get();
            }
        } else if (mayRepeat && file instanceof PlainFile) {
            warnings.warn(seen.name() + " repeats another file of its folder; both are read");
        }
        return new Start.At(Mark.at(head, seen.id(), file, head.start()));
    }

    private Start copy(FileStat seen, OpenFile file, Head<?> head, Cursor<?> original) throws IOException {
        if (original.mark().offset() < file.size() && original.hasBacklog()) {
            return new Start.Later("is a copy of " + original.seen().name() + ", which is read first");
        }
        warnings.warn(seen.name() + " is a copy of " + original.seen().name()
                + "; the lines that both have are read once, unless the option 'read-copies' is set");
        return new Start.At(Mark.at(
                head, seen.id(), file, Math.min(file.size(), original.mark().offset())));
    }
}
