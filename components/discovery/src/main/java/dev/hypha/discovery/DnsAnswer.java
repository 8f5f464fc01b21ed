package dev.hypha.discovery;

import hypha.shaded.io.netty.buffer.ByteBuf;
import hypha.shaded.io.netty.buffer.ByteBufUtil;
import hypha.shaded.io.netty.handler.codec.CorruptedFrameException;
import hypha.shaded.io.netty.handler.codec.dns.DefaultDnsRecordDecoder;
import hypha.shaded.io.netty.handler.codec.dns.DnsRawRecord;
import hypha.shaded.io.netty.handler.codec.dns.DnsRecord;
import hypha.shaded.io.netty.handler.codec.dns.DnsRecordType;
import hypha.shaded.io.netty.handler.codec.dns.DnsResponse;
import hypha.shaded.io.netty.handler.codec.dns.DnsResponseCode;
import hypha.shaded.io.netty.handler.codec.dns.DnsSection;
import java.net.IDN;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// The answer of a name server to one query.
///
/// @param code NOERROR, NXDOMAIN, or the code of a server that could not answer
/// @param addresses the addresses in A and AAAA records, as texts
/// @param services the SRV records
/// @param seconds how long the answer is valid: the shortest TTL, or for an empty answer the time in the SOA record
///     (RFC 2308, section 5), or 0
record DnsAnswer(DnsResponseCode code, List<String> addresses, List<Service> services, long seconds) {
    /// An SRV record (RFC 2782).
    ///
    /// @param priority lower numbers are tried first
    /// @param weight the share within a priority
    /// @param port where the target listens
    /// @param target a host's name without the last dot; empty for ".", not available
    record Service(int priority, int weight, int port, String target) {}

    private static final int NAME_LENGTH_MAX = 253;
    /// The bits in the length of a label that make it a pointer (RFC 1035, section 4.1.4).
    private static final int POINTER = 0xc0;

    /// Reads an answer.
    ///
    /// @throws CorruptedFrameException if a record of it is malformed
    static DnsAnswer of(DnsResponse response) {
        List<String> addresses = new ArrayList<>();
        List<Service> services = new ArrayList<>();
        long seconds = Long.MAX_VALUE;
        for (int i = 0; i < response.count(DnsSection.ANSWER); i++) {
            DnsRecord each = response.recordAt(DnsSection.ANSWER, i);
            // In a chain of CNAMEs, each record is valid only for its own TTL.
            seconds = Math.min(seconds, each.timeToLive());
            if (each instanceof DnsRawRecord raw) {
                if (each.type().equals(DnsRecordType.SRV)) {
                    services.add(service(raw.content().duplicate()));
                } else if (each.type().equals(DnsRecordType.A)) {
                    addresses.add(address(raw.content(), 4));
                } else if (each.type().equals(DnsRecordType.AAAA)) {
                    addresses.add(address(raw.content(), 16));
                }
            }
        }
        if (addresses.isEmpty() && services.isEmpty()) {
            seconds = negativeSeconds(response);
        }
        return new DnsAnswer(response.code(), List.copyOf(addresses), List.copyOf(services), seconds);
    }

    /// Returns the services in the order in which to try them: by priority, and within one priority at random, in
    /// proportion to the weights. Those with weight 0 have a small chance to be first (RFC 2782, "Weight").
    static List<Service> inOrder(Collection<Service> services, RandomGenerator random) {
        TreeMap<Integer, List<Service>> byPriority = new TreeMap<>();
        services.forEach(each -> byPriority
                .computeIfAbsent(each.priority(), _ -> new ArrayList<>())
                .add(each));
        List<Service> order = new ArrayList<>();
        for (List<Service> rest : byPriority.values()) {
            rest.sort((one, other) -> Integer.compare(one.weight(), other.weight()));
            while (!rest.isEmpty()) {
                long sum = rest.stream().mapToLong(Service::weight).sum();
                long chosen = random.nextLong(sum + 1);
                int index = 0;
                for (long running = rest.getFirst().weight(); running < chosen; ) {
                    index++;
                    running += rest.get(index).weight();
                }
                order.add(rest.remove(index));
            }
        }
        return order;
    }

    /// Converts a name to the form for queries: ASCII, without the last dot.
    static String checkedName(String name) {
        String bare = name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
        String ascii;
        try {
            ascii = IDN.toASCII(bare);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("'" + name + "' is no DNS name: " + e.getMessage(), e);
        }
        if (ascii.isEmpty() || ascii.length() > NAME_LENGTH_MAX || !ascii.matches("[A-Za-z0-9._-]+")) {
            throw new IllegalArgumentException("'" + name + "' is no DNS name, such as nodes.example.org");
        }
        return ascii;
    }

    private static Service service(ByteBuf content) {
        // The decoder would accept a truncated name.
        if (content.readableBytes() < 7 || !endsWithName(content, content.readerIndex() + 6)) {
            throw new CorruptedFrameException(
                    "an SRV record of " + content.readableBytes() + " bytes that is truncated");
        }
        int priority = content.readUnsignedShort();
        int weight = content.readUnsignedShort();
        int port = content.readUnsignedShort();
        String target = DefaultDnsRecordDecoder.decodeName(content);
        String bare = target.endsWith(".") ? target.substring(0, target.length() - 1) : target;
        try {
            return new Service(priority, weight, port, bare.isEmpty() ? "" : checkedName(bare));
        } catch (IllegalArgumentException e) {
            throw new CorruptedFrameException("an SRV record's target " + e.getMessage(), e);
        }
    }

    /// Whether a name fills the rest of the record. A name ends with the root, or with a pointer to an earlier
    /// name. RFC 2782 forbids pointers here, but some servers send them, and receivers should accept them (RFC
    /// 3597, section 4).
    private static boolean endsWithName(ByteBuf content, int start) {
        int at = start;
        while (at < content.writerIndex()) {
            int length = content.getUnsignedByte(at);
            if (length == 0) {
                return at + 1 == content.writerIndex();
            }
            if ((length & POINTER) == POINTER) {
                return at + 2 == content.writerIndex();
            }
            at += 1 + length;
        }
        return false;
    }

    private static String address(ByteBuf content, int length) {
        if (content.readableBytes() != length) {
            throw new CorruptedFrameException("an address of " + content.readableBytes() + " bytes");
        }
        try {
            return InetAddress.getByAddress(ByteBufUtil.getBytes(content)).getHostAddress();
        } catch (UnknownHostException e) {
            throw new IllegalStateException("the length was checked", e);
        }
    }

    /// Returns the smaller of the SOA record's own TTL and its last field, MINIMUM.
    private static long negativeSeconds(DnsResponse response) {
        for (int i = 0; i < response.count(DnsSection.AUTHORITY); i++) {
            DnsRecord each = response.recordAt(DnsSection.AUTHORITY, i);
            if (each.type().equals(DnsRecordType.SOA) && each instanceof DnsRawRecord raw) {
                ByteBuf content = raw.content();
                if (content.readableBytes() < 22) {
                    throw new CorruptedFrameException("an SOA record of " + content.readableBytes() + " bytes");
                }
                return Math.min(each.timeToLive(), content.getUnsignedInt(content.writerIndex() - 4));
            }
        }
        return 0;
    }
}
