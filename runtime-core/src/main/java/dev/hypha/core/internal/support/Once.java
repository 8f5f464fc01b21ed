package dev.hypha.core.internal.support;

/// An action that runs only the first time.
public final class Once implements Runnable {
    private final Runnable action;
    private boolean ran;

    public Once(Runnable action) {
        this.action = action;
    }

    @Override
    public void run() {
        synchronized (this) {
            if (ran) {
                return;
            }
            ran = true;
        }
        action.run();
    }
}
