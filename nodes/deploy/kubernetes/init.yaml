# Initialises the cluster, once. It tries again until the first node answers, and ends at once if the cluster serves already.
apiVersion: batch/v1
kind: Job
metadata:
  name: auberge-init
spec:
  backoffLimit: 20
  # A job cannot be changed. Deleted, it does not get in the way of the next `kubectl apply`.
  ttlSecondsAfterFinished: 600
  template:
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: init
          image: auberge
          command: [/bin/sh, -ec]
          args:
            - |
              auberge health --ready && exit
              install --mode=0400 /run/secrets/auberge-0/cluster.key /tmp/
              auberge cluster init --cluster-key /tmp/cluster.key --url "$AUBERGE_URL"
          env:
            - {name: AUBERGE_URL, value: "http://auberge-0.auberge-nodes:8080"}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          resources:
            requests: {cpu: 10m, memory: 32Mi}
            limits: {memory: 128Mi}
          volumeMounts:
            - {name: key, mountPath: /run/secrets/auberge-0, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: key
          secret: {secretName: auberge-0, items: [{key: cluster.key, path: cluster.key}]}
        - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
