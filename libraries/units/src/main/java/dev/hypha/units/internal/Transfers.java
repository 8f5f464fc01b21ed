package dev.hypha.units.internal;

import dev.hypha.NodeId;
import dev.hypha.blobs.internal.transfer.Draft;
import dev.hypha.blobs.internal.transfer.Workers;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.units.UnitException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Gets the files of all versions to this worker, and gives them to others. It takes only files that a signed state
/// names. Thread safe.
final class Transfers {
    /// How long a worker waits for the files and the commit of a proposal, after the last sign of it.
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private static final Duration SEARCH_PAUSE = Duration.ofSeconds(5);
    private static final Duration CONNECT_PAUSE = Duration.ofMillis(100);

    /// Of one sender. Beyond that, the oldest count as given up.
    private static final int UPLOADS_MAX = 32;

    private record Proposal(UnitState.Version version, NodeId deployer) {}

    /// One upload. A sender may have several of one file, as deployments share libraries.
    private record Source(NodeId sender, Blob file, long number) {}

    private record Upload(Draft draft, long begunNanos) {}

    private final NodeBridge node;
    private final Workers workers;
    private final States states;
    private final UnitFolder folder;
    private final long diskBytes;
    private final Map<Proposal, Long> proposals = new ConcurrentHashMap<>();
    private final Map<Source, Upload> uploads = new ConcurrentHashMap<>();
    private final Map<Blob, Manifest> manifests = new ConcurrentHashMap<>();
    private final Lock fetching = new ReentrantLock();

    // Used only by the thread that tends.
    private List<Signed> tended = List.of();
    private long nextLookNanos = System.nanoTime();

    Transfers(NodeBridge node, States states, UnitFolder folder, long diskBytes) {
        this.node = node;
        this.workers = new Workers(node);
        this.states = states;
        this.folder = folder;
        this.diskBytes = diskBytes;
    }

    Optional<Manifest> manifestOf(UnitState.Version version) {
        Blob file = version.manifest();
        if (!manifests.containsKey(file)) {
            folder.readManifest(file).ifPresent(read -> manifests.put(file, read));
        }
        return Optional.ofNullable(manifests.get(file));
    }

    /// The manifest, and the files as far as it is here.
    private Stream<Blob> filesOf(UnitState.Version version) {
        Stream<Blob> named = manifestOf(version).stream()
                .flatMap(manifest -> manifest.files().stream())
                .map(Manifest.File::blob);
        return Stream.concat(Stream.of(version.manifest()), named).distinct();
    }

    /// Asks for the manifest before it reads it. In the other order, a manifest that arrived in between would make
    /// the version seem complete.
    private List<Blob> missingOf(UnitState.Version version, Predicate<Blob> isHere) {
        return isHere.test(version.manifest())
                ? filesOf(version).filter(isHere.negate()).toList()
                : List.of(version.manifest());
    }

    private Stream<Blob> wanted() {
        return Stream.concat(states.versions(), proposals.keySet().stream().map(Proposal::version))
                .flatMap(this::filesOf)
                .distinct();
    }

    /// Called before the states of the disk can change.
    void adoptFiles() {
        folder.adopt(wanted());
    }

    List<Blob> missing() {
        return states.versions()
                .flatMap(each -> missingOf(each, folder::has).stream())
                .distinct()
                .toList();
    }

    boolean hasAll(UnitState.Version version) {
        return missingOf(version, folder::has).isEmpty();
    }

    boolean isWorker(NodeId id) {
        return node.runtime().nodes().stream()
                .anyMatch(each -> each.runsCalls() && each.id().equals(id));
    }

    // ---- receiving

    /// Lets a deployer send the files of a version.
    ///
    /// @return those that are missing, as far as the worker knows
    synchronized List<Blob> expect(UnitState.Version version, NodeId deployer) {
        Proposal proposal = new Proposal(version, deployer);
        proposals.put(proposal, System.nanoTime());
        List<Blob> missing = missingOf(version, folder::verify);
        try {
            checkSize(version, missing);
        } catch (UnitException e) {
            proposals.remove(proposal);
            throw e;
        }
        return missing;
    }

    private void checkSize(UnitState.Version version, List<Blob> missing) {
        if (version.manifest().bytes() > Manifest.BYTES_MAX
                || manifestOf(version)
                        .filter(it -> it.bytes() > Manifest.FILES_BYTES_MAX)
                        .isPresent()) {
            throw Bundle.tooLarge();
        }
        checkRoom(missing.stream().mapToLong(Blob::bytes).sum());
    }

    private void checkRoom(long more) {
        long used = more == 0 ? 0 : folder.bytes();
        if (more > diskBytes - used) {
            throw new UnitException("HYP-UNIT-005 the worker has " + used + " bytes of units and needs " + more
                    + " more, but may use " + diskBytes + "; remove versions, or raise units.disk-bytes");
        }
    }

    void receive(NodeId sender, Blob file, long upload, long offset, byte[] piece) {
        Source source = new Source(sender, file, upload);
        try {
            if (offset == 0) {
                begin(source);
            }
            @Nullable Upload begun = uploads.get(source);
            if (begun == null) {
                throw damaged(file);
            }
            synchronized (begun.draft) {
                append(source, begun.draft, offset, piece);
            }
        } catch (IOException e) {
            discard(source);
            throw folder.trouble(e);
        }
    }

    private void begin(Source source) throws IOException {
        boolean isExpected = isWorker(source.sender)
                || proposals.keySet().stream().anyMatch(each -> each.deployer.equals(source.sender));
        if (!isExpected || wanted().noneMatch(source.file::equals)) {
            throw new UnitException("HYP-UNIT-004 no signed version has the file " + source.file.sha256()
                    + "; deploy with 'hypha unit deploy'");
        }
        discard(source);
        uploads.entrySet().stream()
                .filter(each -> each.getKey().sender.equals(source.sender))
                .sorted(Comparator.comparingLong(each -> -each.getValue().begunNanos))
                .skip(UPLOADS_MAX - 1)
                .forEach(each -> discard(each.getKey()));
        checkRoom(source.file.bytes());
        uploads.put(
                source,
                new Upload(new Draft(folder.newDraft(), source.file.bytes(), source.file.sha256()), System.nanoTime()));
    }

    private void append(Source source, Draft draft, long offset, byte[] piece) throws IOException {
        Blob file = source.file;
        if (offset != draft.received() || piece.length > file.bytes() - offset) {
            discard(source);
            throw damaged(file);
        }
        draft.write(offset, piece);
        renewProposals(source.sender);
        if (draft.received() == file.bytes()) {
            if (!draft.seal()) {
                discard(source);
                throw damaged(file);
            }
            folder.add(file, draft.file());
            uploads.remove(source);
        }
    }

    /// Keeps the files that a deployer has proposed for some more minutes.
    void renewProposals(NodeId deployer) {
        proposals.replaceAll((each, heard) -> each.deployer.equals(deployer) ? System.nanoTime() : heard);
    }

    private static UnitException damaged(Blob file) {
        return new UnitException("HYP-UNIT-005 the bytes of a file differ from the signed hash " + file.sha256()
                + "; deploy again when the build has finished writing it");
    }

    private void discard(Source source) {
        Optional.ofNullable(uploads.remove(source)).ifPresent(upload -> UnitFolder.delete(upload.draft.file()));
    }

    // ---- between workers

    /// Sends those of the files that this worker has.
    void send(NodeId to, List<Blob> files) throws InterruptedException {
        for (Blob file : isWorker(to) ? files : List.<Blob>of()) {
            try {
                if (folder.verify(file)) {
                    var _ = Requests.upload(call -> workers.ask(to, call), file, folder.path(file), _ -> {});
                }
            } catch (IOException e) {
                // It was removed meanwhile, and the other worker asks the next one.
            }
        }
    }

    /// Checks the files of a version, and fetches those that are missing or changed.
    ///
    /// @throws UnitException if no worker has them
    Manifest complete(UnitState.Version version) throws InterruptedException {
        filesOf(version).forEach(folder::verify);
        long until = System.nanoTime() + SEARCH_PAUSE.toNanos();
        while (!hasAll(version) && System.nanoTime() - until < 0) {
            fetch(() -> missingOf(version, folder::has));
            if (!hasAll(version)) {
                Thread.sleep(CONNECT_PAUSE); // a worker that has just started does not know the others yet
            }
        }
        return manifestOf(version)
                .filter(_ -> hasAll(version))
                .orElseThrow(() -> new UnitException("HYP-UNIT-005 no worker has sent the files of " + version.version()
                        + ", or units.disk-bytes leaves no room for them; deploy it again"));
    }

    private void fetch(Supplier<List<Blob>> needed) throws InterruptedException {
        fetching.lockInterruptibly();
        try {
            List<NodeId> others = new ArrayList<>(workers.active());
            others.remove(workers.self());
            Collections.shuffle(others);
            for (NodeId other : others) {
                List<Blob> before = List.of();
                for (List<Blob> now = needed.get(); !now.isEmpty() && !now.equals(before); now = needed.get()) {
                    var _ = workers.ask(other, UnitFunctionsCalls.send(now).within(PATIENCE))
                            .outcome();
                    before = now;
                }
            }
        } finally {
            fetching.unlock();
        }
    }

    /// Fetches what is missing, and deletes what nothing needs. Called by one thread.
    void tend() throws InterruptedException {
        long now = System.nanoTime();
        List<Signed> all = states.all();
        if (all.equals(tended) && now - nextLookNanos < 0) {
            return;
        }
        tended = all;
        if (!missing().isEmpty()) {
            fetch(this::missing);
        }
        clean(now);
        nextLookNanos = System.nanoTime() + SEARCH_PAUSE.toNanos();
    }

    /// Ends those that are stored. One whose version is removed before this would keep its files for minutes.
    synchronized void endProposals() {
        proposals.keySet().removeIf(each -> states.versions().anyMatch(each.version::equals) && hasAll(each.version));
    }

    private synchronized void clean(long now) {
        Set<UnitState.Version> stored = states.versions().collect(Collectors.toSet());
        boolean someExpired = proposals.values().removeIf(heard -> now - heard > PATIENCE.toNanos());
        endProposals();
        uploads.forEach((source, upload) -> {
            if (now - upload.begunNanos > PATIENCE.toNanos()
                    && !node.peersWithAbsent().containsKey(source.sender)) {
                discard(source);
            }
        });
        // A worker that does not know a manifest, or any state, cannot tell which files are needed.
        // But after the minutes of a proposal, it would have heard of any state.
        if ((!tended.isEmpty() || someExpired)
                && !states.hasDamaged()
                && stored.stream().allMatch(each -> manifestOf(each).isPresent())) {
            Set<Blob> wanted = Stream.concat(
                            wanted(),
                            states.untrusted().stream()
                                    .flatMap(each -> each.state().versions().stream())
                                    .flatMap(this::filesOf))
                    .collect(Collectors.toSet());
            manifests.keySet().retainAll(wanted);
            folder.adopt(wanted.stream());
            folder.keepOnly(wanted.stream().map(Blob::sha256).collect(Collectors.toSet()));
        }
    }
}
