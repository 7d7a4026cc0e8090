# Runs your scenarios in ten pods, with the results on a volume. Afterwards, kubernetes-merge.yml merges them.
# Put the scenarios into a ConfigMap first. Name each directory, since kubectl skips subdirectories:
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
              exec sunder $WORK --shard "$shard/$SHARDS" --folder "/results/shards/$shard"
          env:
            - name: SHARDS
              value: "10"
            - name: SUNDER_REFERENCE_CACHE
              value: /results/references
            # Add --target to test every scenario on one build. For a hunt, see docs/reference/campaigns.md.
            - name: WORK
              value: run /scenarios --trust --seeds 1..100 --budget 2h
          resources:
            requests: {cpu: "2", memory: 4Gi}
            limits: {memory: 6Gi}
          volumeMounts: [{name: results, mountPath: /results}, {name: scenarios, mountPath: /scenarios}]
      volumes:
        - name: results
          persistentVolumeClaim: {claimName: sunder-results}
        - name: scenarios
          configMap: {name: sunder-scenarios, optional: true} # without scenarios, the Job fails instead of waiting
