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

    /// Lets the node go first, if this process leads a session. Outside containers, Linux may give each session an
    /// equal
    /// share of the processors, and so each child as much as all threads of its node.
    public static void lowerOwnPriority() {
        long self = ProcessHandle.current().pid();
        String[] fields = fieldsOf(self);
        if (fields.length == 5 && Long.parseLong(fields[3]) == self) {
            ProcFiles.offer("autogroup", "5");
        }
    }

    /// The state of a process, its parent, its group, its session, and the rest; fewer if it has ended.
    private static String[] fieldsOf(long pid) {
        String line = ProcFiles.read(pid, "stat");
        return line.substring(line.lastIndexOf(')') + 1).strip().split(" ", 5);
    }

    private void add(long pid) {
        String[] fields = fieldsOf(pid);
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
