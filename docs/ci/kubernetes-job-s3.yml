# Tests your configuration in ten pods, with the results in an S3 bucket.
# Put your own settings or scenarios into these ConfigMaps, which a run then uses. kubectl skips subdirectories.
#   kubectl create configmap sunder-from --from-file=server.properties --from-file=producer.properties
#   kubectl create configmap sunder-scenarios --from-file=scenarios/
# The secret holds the destination and the rclone settings:
#   kubectl create secret generic sunder-s3 --from-literal=PLACE=my-bucket/tonight --from-literal=RCLONE_S3_PROVIDER=AWS \
#     --from-literal=RCLONE_S3_ACCESS_KEY_ID=... --from-literal=RCLONE_S3_SECRET_ACCESS_KEY=...
# Give each Job a new PLACE, or a shard that uploads nothing is merged with its earlier results.
# A completed Job means only that all results were uploaded. To get the verdict, run:
#   rclone copy :s3:my-bucket/tonight shards && sunder merge shards/*
apiVersion: batch/v1
kind: Job
metadata:
  name: sunder-s3
spec:
  completionMode: Indexed
  completions: 10 # the same as SHARDS below
  parallelism: 10
  # A pod that was evicted or crashed is replaced, and restarts its shard from the beginning.
  backoffLimitPerIndex: 2
  podFailurePolicy:
    rules:
      - action: Ignore
        onPodConditions: [{type: DisruptionTarget, status: "True"}]
      - action: FailJob # invalid arguments
        onExitCodes: {containerName: sunder, operator: In, values: [254]}
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext: {runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      initContainers:
        - name: sunder
          image: sunder/sunder:local # replace with the name in your registry
          command: [sh, -c]
          args:
            - |
              shard=$((JOB_COMPLETION_INDEX + 1))
              case $WORK in */scenarios*) ;; run*) [ -z "$(ls /scenarios)" ] || WORK="$WORK /scenarios" ;; esac
              case $WORK in */from*) ;; run*) [ -z "$(ls /from)" ] || WORK="$WORK --from /from/*" ;; esac
              sunder $WORK --shard "$shard/$SHARDS" --folder "/results/$shard"
              code=$?
              # Upload any results that exist, especially those of a failure.
              test "$code" -le 2 || test -f "/results/$shard/results.jsonl" || exit "$code"
          env:
            - name: SHARDS
              value: "10"
            # Add --target to test every scenario on one build. For a hunt, see docs/reference/campaigns.md.
            - name: WORK
              value: run --suite standard --trust --seeds 1..20 --budget 2h
          resources:
            requests: {cpu: "2", memory: 4Gi}
            limits: {memory: 6Gi}
          volumeMounts: [{name: results, mountPath: /results}, {name: from, mountPath: /from}, {name: scenarios, mountPath: /scenarios}]
      containers:
        - name: upload
          image: rclone/rclone:1
          command: [rclone, copy, --config=, --skip-links, /results, ":s3:$(PLACE)"]
          envFrom: [{secretRef: {name: sunder-s3}}]
          volumeMounts: [{name: results, mountPath: /results}]
      volumes:
        - name: results
          emptyDir: {}
        # If WORK names a ConfigMap that is missing, the Job fails instead of waiting.
        - name: from
          configMap: {name: sunder-from, optional: true}
        - name: scenarios
          configMap: {name: sunder-scenarios, optional: true}
