package dev.hypha.stream.internal.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.hypha.jobs.internal.JobEnding;
import dev.hypha.jobs.internal.JobException;
import dev.hypha.jobs.internal.JobNews;
import dev.hypha.jobs.internal.JobPlan;
import dev.hypha.jobs.internal.MasterRequest;
import dev.hypha.security.Identity;
import dev.hypha.stream.internal.data.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The messages and records of the master of streams, as JSON with a version. The reader names the type; a message only
/// chooses among the alternatives of a sealed one.
public final class Messages {
    private static final int VERSION = 1;
    private static final ObjectMapper MAPPER = Json.MAPPER
            .copy()
            .registerModule(new SimpleModule()
                    .addAbstractTypeMapping(JobPlan.class, StreamPlan.class)
                    .addAbstractTypeMapping(JobNews.class, StreamPlan.News.class)
                    .addAbstractTypeMapping(JobEnding.class, StreamPlan.Ending.class));

    private record Envelope(
            int version,
            String type,
            Object body,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> onBehalfOf) {}

    private Messages() {}

    public static String write(Object message) {
        return write(message, List.of());
    }

    /// Writes a message that names the console's user, or the owner of a job. Earlier releases ignore that.
    public static String write(Object message, List<Identity> onBehalfOf) {
        List<String> uris = onBehalfOf.stream().map(Identity::uri).toList();
        return Json.write(new Envelope(VERSION, message.getClass().getSimpleName(), message, uris));
    }

    /// Those whom a message names.
    ///
    /// @throws JobException if it is damaged
    public static List<Identity> onBehalfOf(String text) {
        try {
            List<Identity> named = new ArrayList<>();
            MAPPER.readTree(text).path("onBehalfOf").forEach(each -> named.add(new Identity(each.asText())));
            return named;
        } catch (JsonProcessingException e) {
            throw new JobException(JobException.Kind.RECORD, "a message cannot be read: " + e.getOriginalMessage());
        }
    }

    /// Reads a message.
    ///
    /// @throws JobException if it is damaged, or of another version
    public static <T> T read(String text, Class<T> type) {
        try {
            JsonNode envelope = MAPPER.readTree(text);
            Class<?> chosen = (type.isSealed() ? Stream.of(type.getPermittedSubclasses()) : Stream.<Class<?>>of(type))
                    .filter(each -> envelope.path("version").asInt() == VERSION
                            && envelope.path("body").isObject()
                            && each.getSimpleName().equals(envelope.path("type").asText()))
                    .findAny()
                    .orElseThrow(() -> new JobException(
                            JobException.Kind.RECORD,
                            "a message is not a " + type.getSimpleName() + " of version " + VERSION
                                    + "; use the same release everywhere"));
            return type.cast(MAPPER.treeToValue(envelope.path("body"), chosen));
        } catch (JsonProcessingException e) {
            throw new JobException(
                    JobException.Kind.RECORD,
                    "a " + type.getSimpleName() + " cannot be read: " + e.getOriginalMessage());
        }
    }

    public static boolean isOfClient(MasterRequest request) {
        return switch (request) {
            case MasterRequest.Who _,
                    MasterRequest.Submit _,
                    MasterRequest.Change _,
                    MasterRequest.TakeOver _,
                    MasterRequest.Jobs _,
                    MasterRequest.Logs _,
                    MasterRequest.Workers _ -> true;
            case MasterRequest.Register _,
                    MasterRequest.Leave _,
                    MasterRequest.Allocate _,
                    MasterRequest.Report _,
                    MasterRequest.Ended _ -> false;
        };
    }
}
