package dev.hypha.core.internal.children;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// The sessions of this machine's processes at one moment. Programs stay in the session of a child when their parent
/// has crashed, and are then nobody's descendants. Only Linux shows sessions.
public final class ProcessSessions {
    private static final int KILL_ROUNDS_MAX = 100;

    private final Map<Long, List<Long>> followers = new HashMap<>();

    ProcessSessions() {
        for (String name : Objects.requireNonNullElse(new File("/proc").list(), new String[0])) {
            if (Character.isDigit(name.charAt(0))) {
                add(Long.parseLong(name));
            }
        }
    }

    /// What to put before a command, so that it leads a session of its own; nothing if the system cannot do that.
    public static List<String> commandPrefix() {
        return Stream.of("/usr/bin/setsid", "/bin/setsid")
                .filter(each -> Files.isExecutable(Path.of(each)))
                .limit(1)
                .toList();
    }

    private void add(long pid) {
        String line = ProcFiles.read(pid, "stat");
        // After the name come the state, the parent, the group and the session.
        String[] fields = line.substring(line.lastIndexOf(')') + 1).strip().split(" ", 5);
        if (fields.length == 5 && !fields[0].equals("Z") && Long.parseLong(fields[3]) != pid) {
            followers
                    .computeIfAbsent(Long.parseLong(fields[3]), _ -> new ArrayList<>())
                    .add(pid);
        }
    }

    /// The other living processes in the session of a leader.
    List<Long> followersOf(long leader) {
        return followers.getOrDefault(leader, List.of());
    }

    /// Kills a process, unless it is this one, and then its descendants and the rest of its session.
    static void killAll(ProcessHandle leader) {
        List<ProcessHandle> descendants = leader.descendants().toList();
        if (!leader.equals(ProcessHandle.current())) {
            leader.destroyForcibly();
        }
        descendants.forEach(ProcessHandle::destroyForcibly);
        Set<Long> killed = new HashSet<>();
        for (int round = 0; round < KILL_ROUNDS_MAX; round++) { // a script may just have started its next program
            List<Long> found = new ProcessSessions().followersOf(leader.pid());
            if (!killed.addAll(found)) {
                return;
            }
            found.forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
        }
    }
}
