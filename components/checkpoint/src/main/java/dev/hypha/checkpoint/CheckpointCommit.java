package dev.hypha.checkpoint;

/// Commits a checkpoint: stores its [Manifest] in one atomic step, after all its pieces are stored. A checkpoint is
/// complete exactly if its manifest is stored.
final class CheckpointCommit {
    private static final String MANIFEST = "manifest";

    private CheckpointCommit() {}

    /// Whether a stored part is a manifest, and its checkpoint therefore complete.
    static boolean isManifest(CheckpointKey key) {
        return key.part().equals(MANIFEST);
    }

    /// Makes a checkpoint complete.
    ///
    /// @throws IllegalStateException if it is complete already, because another process works on the same job
    static void store(CheckpointStore store, String scope, Manifest manifest) {
        CheckpointKey key = new CheckpointKey(scope, manifest.number(), MANIFEST);
        if (!store.create(key, manifest.write())) {
            throw new IllegalStateException("HYP-CKPT-007 the checkpoint " + scope + "#" + manifest.number()
                    + " is complete already: another process works on the same job; stop one of them");
        }
    }
}
