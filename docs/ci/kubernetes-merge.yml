# Joins what kubernetes-job.yml left on the volume. Its log has the summary; it fails unless all cases ended as expected.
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
          image: sunder/sunder:local # name it as your registry does
          command: [sh, -c, exec sunder merge /results/shards/* --folder /results/merged]
          volumeMounts: [{name: results, mountPath: /results}]
      volumes:
        - name: results
          persistentVolumeClaim: {claimName: sunder-results}
