# Three workers and the console, with a bucket instead of a shared volume. Set the bucket below, and give the keys by
#   kubectl -n hypha create secret generic hypha-s3 --from-file=keys=FILE
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: hypha
resources: [../../bases/cluster]
components:
  - ../../components/hypha-ca
patches:
  - patch: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: hypha-data}
      $patch: delete
  - target: {kind: StatefulSet, name: hypha.*}
    patch: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: hypha}
      spec:
        template:
          spec:
            containers:
              - name: hypha
                env:
                  - {name: HYPHA_S3_ENDPOINT, value: "https://s3.example.org"} # leave it out for Amazon
                  - {name: HYPHA_S3_REGION, value: us-east-1}
                  - {name: HYPHA_S3_KEYS_FILE, value: /etc/hypha/s3/keys}
                  - {name: HYPHA_CHECKPOINT_STORE, value: s3}
                  - {name: HYPHA_CHECKPOINT_PATH, value: "s3://hypha/checkpoints"}
                  - {name: HYPHA_JOBS_STORE, value: s3}
                  - {name: HYPHA_JOBS_PATH, value: "s3://hypha/checkpoints"}
                volumeMounts:
                  - {mountPath: /data, $patch: delete}
                  - {name: s3, mountPath: /etc/hypha/s3, readOnly: true}
            volumes:
              - {name: data, $patch: delete}
              - {name: s3, secret: {secretName: hypha-s3, defaultMode: 0440}} # running pods follow its changes
