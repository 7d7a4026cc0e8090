# A simulated hunt in ten pods, with the results on a volume. Afterwards, kubernetes-merge.yml merges them.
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
              exec sunder $WORK --baseline kafka --shard "$shard/$SHARDS" --folder "/results/shards/$shard"
          env:
            - name: SHARDS
              value: "10"
            - name: SUNDER_REFERENCE_CACHE
              value: /results/references
            # Without --jobs, the hunt would count all cores of the node.
            # For your own build, replace '--without known-bugs' with: --target kafka-home:DIR --reference kafka:4.4.0
            - name: WORK # or: campaign quickstart leader-restart --seeds 1..100
              value: hunt --runtime simulation --without known-bugs --jobs 2 --budget 2h
          resources:
            requests: {cpu: "2", memory: 4Gi}
            limits: {memory: 6Gi} # two simulations, and two clusters that confirm their findings
          volumeMounts: [{name: results, mountPath: /results}]
      volumes:
        - name: results
          persistentVolumeClaim: {claimName: sunder-results}
