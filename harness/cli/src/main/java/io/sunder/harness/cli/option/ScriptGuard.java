package io.sunder.harness.cli.option;

import java.util.Optional;

/** Exits this JVM, as on SIGTERM, when the launcher script dies. The script forwards other signals, but not SIGKILL. */
public final class ScriptGuard {
    private static final long POLL_INTERVAL_MS = 500;

    private ScriptGuard() {}

    /** Returns whether the launcher script started this JVM. */
    public static boolean isNeeded() {
        return System.getProperty("sunder.script") != null;
    }

    public static Thread watch() {
        return Thread.ofPlatform().daemon().name("sunder-script-guard").start(ScriptGuard::exitWithoutScript);
    }

    private static void exitWithoutScript() {
        Optional<ProcessHandle> script = ProcessHandle.current().parent();
        try {
            // An orphan is reparented immediately, even while the dead script is still a zombie.
            while (ProcessHandle.current().parent().equals(script)) {
                Thread.sleep(POLL_INTERVAL_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        GracefulShutdown.request(ExitCode.HARNESS);
    }
}
