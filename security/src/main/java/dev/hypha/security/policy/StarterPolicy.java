package dev.hypha.security.policy;

/// A policy to start with: everyone with a certificate of the cluster may call all functions, and operators may use
/// the operators' commands.
public final class StarterPolicy {
    private StarterPolicy() {}

    /// The policy as an object.
    ///
    /// @param cluster the cluster's name, as in the certificates
    /// @return the rules of [#text] without the version, and without `cancel` for nodes
    public static Policy of(String cluster) {
        Policy read = PolicyReader.read("starter", text(cluster).replace("\nversion: 2\n", "\n"), _ -> {});
        return new Policy(
                read.rules().stream()
                        .filter(rule -> !rule.name().equals("nodes-cancel"))
                        .toList(),
                read.nodeLabels());
    }

    /// The policy as a file with comments.
    ///
    /// @param cluster the cluster's name, as in the certificates
    /// @return YAML that [PolicyFile] reads
    public static String text(String cluster) {
        return """
                # Who may do what in the cluster '%1$s'. Each node reads this file by itself ('security.policy' in its
                # configuration) and follows its changes; give all nodes the same one.
                #
                # What it allows:
                #   - every node and every client of the cluster may call every function on every node, and send every
                #     signal; it may pause, replace and cancel the work that it has submitted itself;
                #   - every node may read what other nodes know of the cluster, and control everyone's work;
                #   - the client 'operator' may read that too, drain nodes, cancel everyone's work, and administer;
                #   - only the jobs of nodes and of 'operator' may use files.
                # Everything else is denied. Rules that deny override rules that allow, in any order.
                #
                #   hypha policy check FILE         finds errors in this file
                #   hypha policy test --help        shows how to ask for a decision
                #   security.policy-mode: audit     logs what the policy would deny, and allows it, to try out a change

                version: 2

                rules:
                  # Calls from node to node: tasks that spawn others. A call is made on behalf of everyone in its chain, so a
                  # client needs the rights to what its calls call in turn.
                  - name: nodes-call-everything
                    effect: allow
                    principals: ["spiffe://%1$s/node/*"]
                    functions: ["*"]

                  # Narrow this down first: name the clients, and the functions that each needs, as in
                  #   principals: ["spiffe://%1$s/client/web"]
                  #   functions: ["shop.Orders.*", "shop.Reports.total"]
                  - name: clients-call-everything
                    effect: allow
                    principals: ["spiffe://%1$s/client/*"]
                    functions: ["*"]

                  # Signals and messages to durable calls. Name the signals where one of them is an approval.
                  - name: members-send-signals
                    effect: allow
                    principals: ["spiffe://%1$s/node/*", "spiffe://%1$s/client/*"]
                    functions: ["*"]
                    signals: ["*"]

                  # The files that graph and stream jobs read and write. Give each other client a rule with its folders, as in
                  #   paths: ["/data/orders", "s3://shop/orders"]
                  - name: operators-use-files
                    effect: allow
                    principals: ["spiffe://%1$s/node/*", "spiffe://%1$s/client/operator"]
                    paths: ["*"]

                  # The programs of all workers control the same jobs, and nodes pass on their callers' orders.
                  - name: nodes-cancel
                    effect: allow
                    principals: ["spiffe://%1$s/node/*"]
                    permissions: [cancel]
                    functions: ["*"]

                  - name: nodes-read-state
                    effect: allow
                    principals: ["spiffe://%1$s/node/*"]
                    permissions: [read-state]

                  # 'hypha node ls', 'hypha node drain', 'hypha task ls' and 'hypha task cancel' with the certificate of
                  # client/operator.
                  - name: operators
                    effect: allow
                    principals: ["spiffe://%1$s/client/operator"]
                    permissions: [read-state, drain, cancel, administer]
                    functions: ["*"]

                  # 'hypha unit deploy' and 'hypha value put' upload by calls.
                  - name: operators-upload
                    effect: allow
                    principals: ["spiffe://%1$s/client/operator"]
                    functions: ["dev.hypha.units.*", "dev.hypha.blobs.*"]

                  # An example of a denial that holds whatever the rules above allow, on some nodes only.
                  # - name: no-tests-in-production
                  #   effect: deny
                  #   principals: ["*"]
                  #   functions: ["*.Test*"]
                  #   node-labels: "node.hypha.dev/stage = production"

                # Labels beginning with node.hypha.dev/ that nodes have by your word; none has them by its own. They can stand in
                # certificates instead.
                # nodes:
                #   spiffe://%1$s/node/worker-1:
                #     node.hypha.dev/stage: production
                """.formatted(cluster);
    }
}
