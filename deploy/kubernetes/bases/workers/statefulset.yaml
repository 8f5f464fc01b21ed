apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: hypha
spec:
  serviceName: hypha
  # With OrderedReady, the first node would wait for a quorum, and the second for the first.
  podManagementPolicy: Parallel
  # Gives clients and jobs time to find a new pod before an update replaces the next one.
  minReadySeconds: 10
  selector:
    matchLabels: {app.kubernetes.io/name: hypha, app.kubernetes.io/component: worker}
  template:
    metadata:
      labels: {app.kubernetes.io/name: hypha, app.kubernetes.io/component: worker}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9464"}
    spec:
      # More than drain-timeout and cancel-grace together. SIGTERM starts the drain, so there is no preStop hook.
      terminationGracePeriodSeconds: 120
      serviceAccountName: hypha
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: hypha, app.kubernetes.io/component: worker}
      containers:
        - name: hypha
          image: hypha:local
          args: [node, --config, /etc/hypha/config/hypha.yaml]
          env:
            - name: POD_IP
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
            - name: POD_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            # Without a limit of CPU, Java counts the whole machine. Kubernetes rounds the request up.
            - name: POD_PROCESSORS
              valueFrom: {resourceFieldRef: {resource: requests.cpu, divisor: "1"}}
            - name: HYPHA_RESOURCES
              value: hypha.processors=$(POD_PROCESSORS)
            - name: HYPHA_LISTEN
              value: tcp://$(POD_IP):7101
            - name: HYPHA_METRICS_LISTEN
              value: $(POD_IP):9464
            - name: HYPHA_DISCOVERY # it uses no search domains
              value: dns:hypha.$(POD_NAMESPACE).svc.cluster.local:7101?ttl-max=5s
          ports:
            - {name: calls, containerPort: 7101}
            - {name: metrics, containerPort: 9464}
          # /health stays 200 while the cluster forms, is divided, or this node drains.
          startupProbe:
            httpGet: {path: /health, port: metrics}
            periodSeconds: 2
            failureThreshold: 90
          livenessProbe:
            httpGet: {path: /health, port: metrics}
            timeoutSeconds: 5
            failureThreshold: 6
          # Evictions go on as soon as a pod is ready, so its replica of Raft must have caught up by then.
          readinessProbe:
            httpGet: {path: "/ready?coordination", port: metrics}
            periodSeconds: 3
            timeoutSeconds: 3
          resources:
            # /tmp may get s3.cache-bytes and sql.disk-bytes. Lower these to request less.
            requests: {cpu: "1", memory: 1Gi, ephemeral-storage: 30Gi}
            limits: {memory: 1Gi}
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: config, mountPath: /etc/hypha/config, readOnly: true}
            - {name: policy, mountPath: /etc/hypha/policy, readOnly: true}
            - {name: tls, mountPath: /etc/hypha/tls, readOnly: true}
            - {name: functions, mountPath: /opt/hypha/functions/mounted, readOnly: true}
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: config, configMap: {name: hypha-config}}
        - {name: policy, configMap: {name: hypha-policy}}
        - {name: functions, configMap: {name: hypha-functions, optional: true}}
        - {name: data, persistentVolumeClaim: {claimName: hypha-data}}
        - {name: tmp, emptyDir: {}} # on a disk, for the state of jobs, queries, copies of objects and shared values
