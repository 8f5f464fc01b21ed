package dev.hypha.coordination.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.coordination.spi.SharedStore;
import dev.hypha.coordination.spi.SharedStore.Head;
import dev.hypha.coordination.spi.SharedStore.Leader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The keys of one group. Each step is one script, which Redis runs without interruption.
///
/// | key | value |
/// |---|---|
/// | `leader` | the term and the member; it expires |
/// | `head` | a hash of the last `term`, the `last` index, and the `manifest` |
/// | `log` | a stream, whose ids are the indexes |
/// | `parts` | a hash of `SNAPSHOT/NUMBER` |
final class RedisLog implements SharedStore.Log {
    private static final String NAMES = "local leader, head, log, parts = unpack(KEYS)\n";
    private static final String AS_LEADER = "if redis.call('GET', leader) ~= ARGV[1] then return 0 end\n";

    /// A full Redis runs a script to its end if the first write needs no memory. That lets a member lead and shrink the
    /// log. The field does not exist.
    private static final String ALSO_IF_FULL = "redis.call('HDEL', head, 'none')\n";

    private final Connections connections;
    private final List<byte[]> keys;

    RedisLog(Connections connections, String prefix) {
        this.connections = connections;
        this.keys = Stream.of("leader", "head", "log", "parts")
                .map(name -> bytes(prefix + name))
                .toList();
    }

    private static byte[] bytes(Object value) {
        return value instanceof byte[] bytes ? bytes : value.toString().getBytes(UTF_8);
    }

    private static String text(Object value) {
        return new String(bytes(value), UTF_8);
    }

    private Object run(String script, Stream<?> arguments) throws IOException {
        List<byte[]> values = arguments.map(RedisLog::bytes).toList();
        return connections.use(redis -> redis.eval(bytes(NAMES + script), keys, values));
    }

    private boolean asLeader(Leader leader, String script, Object... arguments) throws IOException {
        return run(
                        AS_LEADER + script + "\nreturn 1",
                        Stream.concat(Stream.of(leader.term() + " " + leader.member()), Stream.of(arguments)))
                .equals(1L);
    }

    @Override
    public Head head() throws IOException {
        List<?> head = (List<?>) run("""
                local fields = redis.call('HMGET', head, 'last', 'manifest')
                return {redis.call('GET', leader) or '', fields[1] or '0', fields[2] or ''}""", Stream.empty());
        return new Head(
                Optional.of(text(head.get(0)).split(" ", 2))
                        .filter(words -> words.length == 2)
                        .map(words -> new Leader(words[1], Long.parseLong(words[0]))),
                Long.parseLong(text(head.get(1))),
                Optional.of(bytes(head.get(2))).filter(manifest -> manifest.length > 0));
    }

    @Override
    public Optional<Leader> lead(String member, Duration time) throws IOException {
        long term = (Long) run(ALSO_IF_FULL + """
                if redis.call('EXISTS', leader) == 1 then return 0 end
                local term = redis.call('HINCRBY', head, 'term', 1)
                redis.call('SET', leader, string.format('%d ', term) .. ARGV[1], 'PX', ARGV[2])
                return term""", Stream.of(member, time.toMillis()));
        return term == 0 ? Optional.empty() : Optional.of(new Leader(member, term));
    }

    @Override
    public boolean renew(Leader leader, Duration time) throws IOException {
        return asLeader(leader, "redis.call('PEXPIRE', leader, ARGV[2])", time.toMillis());
    }

    @Override
    public void resign(Leader leader) throws IOException {
        var _ = asLeader(leader, "redis.call('DEL', leader)");
    }

    @Override
    public boolean append(Leader leader, long index, byte[] entry) throws IOException {
        return asLeader(leader, """
                if (redis.call('HGET', head, 'last') or '0') ~= ARGV[2] then return 0 end
                redis.call('XADD', log, ARGV[3] .. '-0', 'entry', ARGV[4])
                redis.call('HSET', head, 'last', ARGV[3])""", index - 1, index, entry);
    }

    @Override
    public List<byte[]> read(long index) throws IOException {
        List<?> entries = (List<?>) run("""
                local found = {}
                for _, each in ipairs(redis.call('XRANGE', log, ARGV[1], '+', 'COUNT', 64)) do
                  if each[1] ~= string.format('%d-0', ARGV[1] + #found) then break end
                  found[#found + 1] = each[2][2]
                end
                return found""", Stream.of(index));
        return entries.stream().map(RedisLog::bytes).toList();
    }

    @Override
    public boolean putPart(Leader leader, String snapshot, int part, byte[] content) throws IOException {
        return asLeader(
                leader, ALSO_IF_FULL + "redis.call('HSET', parts, ARGV[2], ARGV[3])", snapshot + "/" + part, content);
    }

    @Override
    public Optional<byte[]> part(String snapshot, int part) throws IOException {
        return connections.use(redis -> Optional.ofNullable(redis.hget(keys.getLast(), bytes(snapshot + "/" + part))));
    }

    @Override
    public boolean commitSnapshot(Leader leader, String snapshot, byte[] manifest, long firstKept) throws IOException {
        return asLeader(leader, ALSO_IF_FULL + """
                redis.call('HSET', head, 'manifest', ARGV[3])
                redis.call('XTRIM', log, 'MINID', ARGV[4])
                for _, name in ipairs(redis.call('HKEYS', parts)) do
                  if string.sub(name, 1, #ARGV[2]) ~= ARGV[2] then redis.call('HDEL', parts, name) end
                end""", snapshot + "/", manifest, firstKept);
    }
}
