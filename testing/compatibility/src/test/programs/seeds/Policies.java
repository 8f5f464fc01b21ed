package seeds;

import module java.base;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.compatibility.PolicyInput;
import dev.hypha.durable.CallQuery;
import dev.hypha.durable.Cron;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.Limit;
import dev.hypha.durable.Start;
import dev.hypha.security.Identity;
import dev.hypha.security.PeerClaim;
import dev.hypha.security.PeerEvidence;
import dev.hypha.security.SecurityProvider;
import dev.hypha.security.SpiffeId;
import dev.hypha.security.policy.Policy;
import dev.hypha.security.policy.PolicyAuthorizer;
import dev.hypha.security.policy.PolicyFile;

/// Makes each request about the durable calls of another client, in a cluster whose policy each input replaces.
final class Policies {
    private static final String OF_OTHERS = """
            rules:
              - {name: others, effect: allow, principals: ['spiffe://shop/node/*', 'spiffe://shop/client/owner'],
                 permissions: [call, read-state, cancel, administer], functions: ['*']}
            """;
    private static final Start LATER = Start.after(Duration.ofDays(9));
    private static final Cron LEAP_DAYS = Cron.of("0 0 29 2 *", ZoneOffset.UTC);
    private static final PolicyAuthorizer RULES = new PolicyAuthorizer(Policy.NOTHING, PolicyAuthorizer.Mode.ENFORCE);

    private static final List<ClusterRuntime> MEMBERS = new ArrayList<>();
    private static int ids;

    /// Accepts every member under the name that it claims.
    private record Named(SpiffeId own) implements SecurityProvider {
        @Override
        public void checkListen(InetAddress address) {}

        @Override
        public void checkConnect(InetAddress address) {}

        @Override
        public Identity authenticate(PeerEvidence evidence, PeerClaim claim) {
            return idOf(claim.node().name(), claim.runsCalls()).identity();
        }

        @Override
        public Optional<SpiffeId> self() {
            return Optional.of(own);
        }
    }

    private static SpiffeId idOf(String name, boolean isWorker) {
        return isWorker ? SpiffeId.node("shop", name) : SpiffeId.client("shop", name);
    }

    @DistributedFunction(idempotent = true)
    static String order() {
        return "shipped";
    }

    static String run(PolicyInput input, Path work) throws IOException {
        StringBuilder policy = new StringBuilder(OF_OTHERS);
        for (int at = 0; at < input.rules().size(); at++) {
            policy.append("  - {name: r" + at + ", principals: ['spiffe://shop/client/web'], " + input.rules().get(at) + "}\n");
        }
        RULES.replace(PolicyFile.read(Files.writeString(work.resolve("policy.yaml"), policy), _ -> {}));
        if (MEMBERS.isEmpty()) {
            join(work, "a", "listen=tcp://127.0.0.1:0\ndurable.concurrency=0\ndurable.path=" + work.resolve("policies.db"));
            join(work, "owner", "client=true");
            join(work, "web", "client=true");
        }
        Durable owner = Durable.of(MEMBERS.get(1));
        StringBuilder result = new StringBuilder();
        requests(Durable.of(MEMBERS.get(2))).forEach((name, request) -> {
            String id = "order-" + ++ids;
            owner.submit(id, PoliciesCalls.order(), LATER);
            if (name.contains("schedule ")) {
                owner.schedule(id, LEAP_DAYS, PoliciesCalls.order());
            } else if (name.contains("ended")) {
                owner.cancel(id);
            }
            result.append(name + ": " + answerTo(request, id) + "\n");
        });
        return result.toString();
    }

    private static void join(Path work, String name, String keys) throws IOException {
        Path file = Files.writeString(work.resolve(name + ".properties"), "cluster=shop\nfencing=off\nnode=" + name + "\n" + keys);
        MEMBERS.add(ClusterRuntime.builder()
                .config(ClusterConfig.load(file, Map.of()))
                .security(new Named(idOf(name, MEMBERS.isEmpty())))
                .connectTimeout(Duration.ofMinutes(2))
                .authorizer(RULES)
                .peers(MEMBERS.stream().flatMap(each -> each.endpoint().stream()).toList())
                .start());
    }

    private static String answerTo(Consumer<String> request, String id) {
        try {
            request.accept(id);
            return "allowed";
        } catch (DurableException e) {
            return e.kind() == DurableException.Kind.DENIED ? "denied" : e.code();
        }
    }

    private static Map<String, Consumer<String>> requests(Durable web) {
        DurableOperator operator = web.operator();
        Map<String, Consumer<String>> all = new LinkedHashMap<>();
        all.put("submit", id -> web.submit(id + "-own", PoliciesCalls.order(), LATER));
        all.put("submit again", id -> web.submit(id, PoliciesCalls.order(), LATER));
        all.put("find", id -> web.find(id, String.class));
        all.put("query", id -> web.query(id, "stage", String.class));
        all.put("describe", operator::describe);
        all.put("timeline", operator::timeline);
        all.put("list", id -> operator.list(CallQuery.ALL.startingWith(id)));
        all.put("count", _ -> operator.counts());
        all.put("signal", id -> web.signal(id, "approval", true));
        all.put("send", id -> web.send(id, "items", "1", 1));
        all.put("send or start", id -> web.sendOrStart(id, "items", "1", 1, PoliciesCalls.order(), LATER));
        all.put("reschedule", id -> web.reschedule(id, LATER));
        all.put("cancel", web::cancel);
        all.put("force a cancel", operator::forceCancel);
        all.put("retry an ended call", operator::retry);
        all.put("delete an ended call", operator::delete);
        all.put("schedule anew", id -> web.schedule(id + "-own", LEAP_DAYS, PoliciesCalls.order()));
        all.put("schedule again", id -> web.schedule(id, LEAP_DAYS, PoliciesCalls.order()));
        all.put("unschedule it", web::unschedule);
        all.put("limit", id -> web.limit(id, Limit.running(1)));
        all.put("pause", id -> operator.pause("seeds." + id));
        return all;
    }
}
