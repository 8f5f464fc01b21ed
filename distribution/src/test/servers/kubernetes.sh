#!/usr/bin/env bash
# Usage: kubernetes.sh FOLDER
#
# Runs a Kubernetes of one node with a real kubelet, until its standard input ends. It has its own network without a
# way out, and its own mounts, processes and cgroups. It needs root. KubernetesCluster lists the programs that it needs.
#
# FOLDER must not exist yet, and is deleted at the end. It gets the servers' logs and the file "kubeconfig". When pods
# can run, the script prints "ready PID". Then these lead into the cluster:
#
#   /proc/PID/ns/net                the node's network
#   /proc/PID/root/run/netns/user   the network of a user's machine, from which only the API server answers
#   /proc/PID/root                  the node's files
#
# The names of headless services resolve. There is no kube-proxy and no registry. If WITH_DOCKER is set, a Docker engine
# listens at /run/docker.sock among the node's files.
set -euo pipefail
PATH="$PATH:/usr/sbin:/sbin"

SCRIPT="$(realpath "${BASH_SOURCE[0]}")"
readonly SCRIPT NODE=10.99.0.1 USER_MACHINE=10.99.0.2 PODS=10.98.0.0/24 STATE=/var/lib/cluster

# --- Outside the namespaces: what must be undone at the end. ---

supervise() {
    mkdir "$1"
    folder="$(realpath "$1")"
    cgroups=()
    trap clean_up EXIT
    trap '' PIPE # nobody reads the output once the test's JVM has been killed
    make_cgroups
    (
        cd "$folder"
        exec unshare --net --mount --pid --uts --ipc --fork --kill-child --mount-proc \
            "$SCRIPT" --enter "$BASHPID" "${cgroups[@]}"
    ) &
    namespaces=$!
    # The input ends however its writer ends, also by SIGKILL.
    cat <&0 >/dev/null &
    input=$!
    wait -n
}

# Makes a cgroup in each hierarchy. The cluster sees it as the root, so all cgroups of pods are below it.
make_cgroups() {
    local name="hypha-kubernetes-$$" controllers path parent
    if has_only_cgroup_v2; then
        # A cgroup with processes cannot hand controllers to its children, so this one goes to the top.
        mkdir "/sys/fs/cgroup/$name"
        cgroups+=("/sys/fs/cgroup/$name")
        return
    fi
    while IFS=: read -r _ controllers path; do
        parent="$(hierarchy_of "$controllers")$path"
        [[ -d "$parent" ]] || continue
        mkdir "$parent/$name"
        cgroups+=("$parent/$name")
        if [[ "$controllers" == *cpuset* ]]; then # a new cpuset is empty, and takes no process
            cat "$parent/cpuset.cpus" >"$parent/$name/cpuset.cpus"
            cat "$parent/cpuset.mems" >"$parent/$name/cpuset.mems"
        fi
    done </proc/self/cgroup
}

has_only_cgroup_v2() { [[ -e /sys/fs/cgroup/cgroup.controllers ]]; }

hierarchy_of() {
    local name="${1#name=}"
    echo "/sys/fs/cgroup/${name:-unified}"
}

# With the first process of a namespace, the kernel ends all others. Mounts and links go with the last of them.
clean_up() {
    set +e
    kill -KILL "${namespaces:-}" "${input:-}" 2>/dev/null
    wait 2>/dev/null
    local cgroup
    for cgroup in "${cgroups[@]}"; do
        # A cgroup can be removed only when its processes have ended.
        await find "$cgroup" -depth -type d -delete
    done
    rm -rf "$folder"
}

await() {
    local deadline=$((SECONDS + 180))
    until "$@" >/dev/null 2>&1; do
        ((SECONDS < deadline)) || { echo "This did not succeed in time: $*" >&2; return 1; }
        sleep 0.1
    done
}

# --- Inside the namespaces, as their first process. The working directory is FOLDER. ---

enter_cgroups() {
    local cgroup
    for cgroup in "${@:2}"; do echo $$ >"$cgroup/cgroup.procs"; done
    exec unshare --cgroup "$SCRIPT" --run "$1"
}

run_cluster() {
    trap 'tail -n 15 ./*.log' EXIT
    hostname one
    make_mounts
    make_network
    start_api_server
    start_containerd
    await api /readyz --fail
    write_kubeconfig
    start_controllers
    start_kubelet
    start_dns
    [[ -z "${WITH_DOCKER:-}" ]] || start_docker
    await api /api/v1/namespaces/default/serviceaccounts/default --fail
    await api /api/v1/namespaces/default/configmaps/kube-root-ca.crt --fail
    await node_is_ready
    echo "ready $1"
    wait -n "${servers[@]}"
}

start() {
    "$@" >"$1.log" 2>&1 &
    servers+=($!)
}

# Asks the API server. Polling with kubectl would take much of the processor time that the servers need to start.
api() { curl --silent --noproxy '*' --cacert "$STATE/pki/apiserver.crt" --oauth2-bearer "$token" "https://$NODE:6443$1" "${@:2}"; }

node_is_ready() { [[ "$(api /api/v1/nodes/one)" == *KubeletReady* ]]; }

# All state is in memory: it is fast, and vanishes with the namespace. The size is only what pods may request.
make_mounts() {
    local place setting
    for place in /run /var/log /var/lib; do mount -t tmpfs -o size=500g,mode=755 none "$place"; done
    mkdir "$STATE"
    mount_cgroups
    # The kubelet would change these for the whole machine, unless it reads the values that it wants.
    for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
        kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
        place="$(mktemp -p /run)"
        echo "${setting#*=}" >"$place"
        mount --bind "$place" "/proc/sys/${setting%=*}"
    done
    mount --make-rshared /
}

# A new mount of a hierarchy begins at the root of the cgroup namespace.
mount_cgroups() {
    local controllers place
    if has_only_cgroup_v2; then
        umount --lazy /sys/fs/cgroup
        mount -t cgroup2 none /sys/fs/cgroup
        mkdir /sys/fs/cgroup/servers
        echo $$ >/sys/fs/cgroup/servers/cgroup.procs
        sed 's/[a-z_]\+/+&/g' /sys/fs/cgroup/cgroup.controllers >/sys/fs/cgroup/cgroup.subtree_control
        return
    fi
    while IFS=: read -r _ controllers _; do
        place="$(hierarchy_of "$controllers")"
        [[ -d "$place" ]] || continue
        umount "$place"
        if [[ -z "$controllers" ]]; then
            mount -t cgroup2 none "$place"
        else
            mount -t cgroup -o "$controllers" none "$place"
        fi
    done </proc/self/cgroup
}

# The node routes all packets, also those between pods, so one table can drop any of them. Tests fill the empty chains.
make_network() {
    ip link set lo up
    ip netns add user
    ip link add name uplink type veth peer name eth0 netns user
    ip address add "$NODE/24" dev uplink
    ip link set uplink up
    ip -netns user -batch - <<END
link set lo up
address add $USER_MACHINE/24 dev eth0
link set eth0 up
route add default via $NODE
END
    echo 1 >/proc/sys/net/ipv4/ip_forward
    nft -f - <<END
table ip cluster {
    chain user_link {}
    chain between_pods {}
    chain input {
        type filter hook input priority 0
        iifname uplink jump user_link
        iifname uplink tcp dport 6443 accept
        iifname uplink drop
    }
    chain output {
        type filter hook output priority 0
        oifname uplink jump user_link
    }
    chain forward {
        type filter hook forward priority 0
        iifname uplink drop
        oifname uplink drop
        jump between_pods
    }
}
END
}

start_api_server() {
    token="$(openssl rand -hex 16)"
    echo "$token,admin,1,system:masters" >"$STATE/tokens"
    openssl ecparam -name prime256v1 -genkey -noout -out "$STATE/accounts.key"
    # A single member elects itself after one election timeout.
    start etcd --data-dir "$STATE/etcd" --heartbeat-interval 20 --election-timeout 100 \
        --listen-client-urls http://127.0.0.1:2379 --advertise-client-urls http://127.0.0.1:2379
    # Pod Security is among the default admission plugins. Without the taint of new nodes, no controller must remove it.
    start kube-apiserver --etcd-servers http://127.0.0.1:2379 --advertise-address "$NODE" --cert-dir "$STATE/pki" \
        --token-auth-file "$STATE/tokens" --authorization-mode RBAC --service-account-issuer https://one \
        --service-account-key-file "$STATE/accounts.key" --service-account-signing-key-file "$STATE/accounts.key" \
        --service-cluster-ip-range 10.96.0.0/24 --kubelet-preferred-address-types InternalIP \
        --disable-admission-plugins TaintNodesByCondition --enable-priority-and-fairness=false
}

write_kubeconfig() {
    export KUBECONFIG="$PWD/kubeconfig"
    install -m 600 /dev/stdin kubeconfig <<END
apiVersion: v1
kind: Config
current-context: test
contexts: [{name: test, context: {cluster: test, user: admin}}]
users: [{name: admin, user: {token: "$token"}}]
clusters:
  - name: test
    cluster: {server: "https://$NODE:6443", certificate-authority-data: "$(base64 -w0 "$STATE/pki/apiserver.crt")"}
END
}

start_containerd() {
    mkdir "$STATE/cni" "$STATE/pause"
    cat >"$STATE/cni/pods.conf" <<END
{"cniVersion": "0.4.0", "name": "pods", "type": "ptp",
 "ipam": {"type": "host-local", "subnet": "$PODS", "routes": [{"dst": "0.0.0.0/0"}]}}
END
    cat >"$STATE/containerd.toml" <<END
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt"] # it would make /opt/containerd
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "pause:local"
restrict_oom_score_adj = true # root in a container may not lower it
cni = {bin_dir = "/usr/lib/cni", conf_dir = "$STATE/cni"}
END
    start containerd --config "$STATE/containerd.toml"
    # The process that holds the namespaces of a pod.
    cp /bin/busybox "$STATE/pause/sleep"
    tar -cf "$STATE/pause.tar" -C "$STATE/pause" .
    await test -S /run/containerd/containerd.sock
    "${SCRIPT%/*}/image.sh" pause:local "$STATE/pause.tar" '{"Entrypoint": ["/sleep", "99999999"]}' |
        ctr --namespace k8s.io images import - >/dev/null
}

start_controllers() {
    local controllers=(
        job ttl-after-finished garbagecollector podgc resourcequota disruption
        namespace serviceaccount root-ca-cert-publisher clusterrole-aggregation
        statefulset deployment replicaset horizontalpodautoscaling endpointslice
        persistentvolume-binder pvc-protection pv-protection
    )
    start kube-controller-manager --kubeconfig kubeconfig --leader-elect=false --secure-port 0 \
        --controllers "$(IFS=,; echo "${controllers[*]}")" --kube-api-qps 200 --kube-api-burst 400 \
        --pvclaimbinder-sync-period 2s
    start kube-scheduler --kubeconfig kubeconfig --leader-elect=false --secure-port 0
}

start_kubelet() {
    cat >"$STATE/kubelet.yaml" <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
volumePluginDir: $STATE/plugins
clusterDNS: [$NODE]
clusterDomain: cluster.local
resolvConf: ""
# Only the node and its pods reach the kubelet's port.
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
# The machine is not the kubelet's own. The limits of containers apply all the same.
failSwapOn: false
failCgroupV1: false
oomScoreAdj: 0
cgroupsPerQOS: false
enforceNodeAllocatable: []
evictionHard: {memory.available: 100Mi}
makeIPTablesUtilChains: false
# An image that is collected cannot be pulled again.
imageGCHighThresholdPercent: 100
# How soon a changed secret reaches a pod; the default is a minute.
syncFrequency: 10s
END
    start kubelet --config "$STATE/kubelet.yaml" --kubeconfig kubeconfig --node-ip "$NODE"
}

# Gives the answers of CoreDNS for headless services, from a hosts file that follows the endpoints.
start_dns() {
    touch "$STATE/names"
    start dnsmasq --no-daemon --conf-file=/dev/null --no-resolv --no-hosts --addn-hosts="$STATE/names" \
        --local=/#/ --local-ttl=30
    local dnsmasq=$!
    while true; do # the API server ends each watch after some time
        api '/apis/discovery.k8s.io/v1/endpointslices?watch=1&labelSelector=service.kubernetes.io/headless' --no-buffer |
            while read -r _; do
                list_names >"$STATE/names.new" && mv "$STATE/names.new" "$STATE/names" && kill -HUP "$dnsmasq"
            done || sleep 1
    done >names.log 2>&1 &
}

list_names() {
    # shellcheck disable=SC2016 # the variables are those of the template
    kubectl get endpointslices --all-namespaces --selector service.kubernetes.io/headless --cache-dir "$STATE/kubectl" \
        --output go-template='{{range .items}}
            {{- $service := printf "%s.%s.svc.cluster.local" (index .metadata.labels "kubernetes.io/service-name") .metadata.namespace}}
            {{- range .endpoints}}{{if .conditions.ready}}
                {{- index .addresses 0}} {{$service}} {{with .hostname}}{{.}}.{{$service}}{{end}}{{"\n"}}
            {{- end}}{{end}}{{end}}'
}

# It only builds images. It has its own namespace in containerd, so the kubelet does not see them.
start_docker() {
    [[ ! -d /etc/docker ]] || mount -t tmpfs none /etc/docker # it would read the machine's settings, and write a key
    start dockerd --containerd /run/containerd/containerd.sock --bridge none --iptables=false --group root
    await curl --silent --fail --unix-socket /run/docker.sock http://docker/_ping
}

case "${1:?Usage: kubernetes.sh FOLDER}" in
    --enter) enter_cgroups "${@:2}" ;;
    --run) run_cluster "$2" ;;
    *) supervise "$1" ;;
esac
