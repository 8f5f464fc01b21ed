apiVersion: apps/v1
kind: Deployment
metadata:
  name: hypha-console
spec:
  template:
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: hypha
          image: hypha:local
          args:
            - console
            - --listen=0.0.0.0:7100
            - --url=https://hypha-console:7100
            - --policy=/etc/hypha/policy/policy.yaml
            - --tokens=/etc/hypha/tokens/console.tokens
            - --https-certificate=/etc/hypha/https/cert.pem
            - --https-key=/etc/hypha/https/key.pem
            - --connect-timeout=5m
          env:
            - name: HYPHA_PEERS
              value: tcp://hypha-0.hypha:7101,tcp://hypha-1.hypha:7101,tcp://hypha-2.hypha:7101
            - name: HYPHA_SECURITY_DIRECTORY
              value: /etc/hypha/tls
            # Alerts outlive a restart of the container. To outlive the pod, they need a volume or a shared store.
            - name: XDG_STATE_HOME
              value: /tmp
          ports:
            - {name: https, containerPort: 7100}
          # It listens only after it has reached a node, so a liveness probe would depend on the cluster.
          readinessProbe:
            tcpSocket: {port: https}
            periodSeconds: 3
          resources:
            requests: {cpu: 100m, memory: 512Mi}
            limits: {memory: 1Gi}
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: policy, mountPath: /etc/hypha/policy, readOnly: true}
            - {name: tokens, mountPath: /etc/hypha/tokens, readOnly: true}
            - {name: tls, mountPath: /etc/hypha/tls, readOnly: true}
            - {name: https, mountPath: /etc/hypha/https, readOnly: true}
            - {name: functions, mountPath: /opt/hypha/functions/mounted, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: policy, configMap: {name: hypha-policy}}
        - {name: tokens, secret: {secretName: hypha-tokens, defaultMode: 288}} # 0440
        - {name: functions, configMap: {name: hypha-functions, optional: true}}
        - {name: tmp, emptyDir: {}}
