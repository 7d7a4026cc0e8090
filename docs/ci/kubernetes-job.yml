# Tests your configuration in ten pods, with the results on a volume. Afterwards, kubernetes-merge.yml merges them.
# Put your own settings or scenarios into these ConfigMaps, which a run then uses. kubectl skips subdirectories.
#   kubectl create configmap sunder-from --from-file=server.properties --from-file=producer.properties
#   kubectl create configmap sunder-scenarios --from-file=scenarios/
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: sunder-results
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests: {storage: 20Gi}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: sunder
spec:
  completionMode: Indexed
  completions: 10 # the same as SHARDS below
  parallelism: 10
  # A pod that was evicted or crashed is replaced, and resumes its shard.
  backoffLimitPerIndex: 2
  podFailurePolicy:
    rules:
      - action: Ignore
        onPodConditions: [{type: DisruptionTarget, status: "True"}]
      - action: FailIndex # a verdict is never retried; the other shards continue
        onExitCodes: {operator: In, values: [1, 2]}
      - action: FailJob # invalid arguments
        onExitCodes: {operator: In, values: [254]}
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 90
      automountServiceAccountToken: false
      securityContext: {runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      containers:
        - name: sunder
          image: sunder/sunder:local # replace with the name in your registry
          command: [sh, -c]
          args:
            - |
              shard=$((JOB_COMPLETION_INDEX + 1))
              case $WORK in */scenarios*) ;; run*) [ -z "$(ls /scenarios)" ] || WORK="$WORK /scenarios" ;; esac
              case $WORK in */from*) ;; run*) [ -z "$(ls /from)" ] || WORK="$WORK --from /from/*" ;; esac
              # If this attempt is refused, the merge must not take earlier results for its own.
              rm -f "/results/shards/$shard/shard.json"
              exec sunder $WORK --shard "$shard/$SHARDS" --folder "/results/shards/$shard"
          env:
            - name: SHARDS
              value: "10"
            - name: SUNDER_REFERENCE_CACHE
              value: /results/references
            # Add --target to test every scenario on one build. For a hunt, see docs/reference/campaigns.md.
            - name: WORK
              value: run --suite standard --trust --seeds 1..20 --budget 2h
          resources:
            requests: {cpu: "2", memory: 4Gi}
            limits: {memory: 6Gi}
          volumeMounts: [{name: results, mountPath: /results}, {name: from, mountPath: /from}, {name: scenarios, mountPath: /scenarios}]
      volumes:
        - name: results
          persistentVolumeClaim: {claimName: sunder-results}
        # If WORK names a ConfigMap that is missing, the Job fails instead of waiting.
        - name: from
          configMap: {name: sunder-from, optional: true}
        - name: scenarios
          configMap: {name: sunder-scenarios, optional: true}
