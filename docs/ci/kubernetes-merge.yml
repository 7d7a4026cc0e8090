# Merges the results of kubernetes-job.yml and logs the summary. The Job fails unless the entire campaign or hunt passed.
# Every finding fails it, also a known bug of Kafka. To accept some, add --baseline with a file on the volume.
apiVersion: batch/v1
kind: Job
metadata:
  name: sunder-merge
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext: {runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      containers:
        - name: sunder
          image: sunder/sunder:local # replace with the name in your registry
          command: [sh, -c, exec sunder merge /results/shards/* --folder /results/merged]
          volumeMounts: [{name: results, mountPath: /results}]
      volumes:
        - name: results
          persistentVolumeClaim: {claimName: sunder-results}
