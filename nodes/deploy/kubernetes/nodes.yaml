apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: auberge
  labels: &labels {app.kubernetes.io/name: auberge}
spec:
  serviceName: auberge-nodes
  replicas: 3
  selector:
    matchLabels: *labels
  # A node is ready when its groups have leaders, which needs a majority: all nodes start at once. Updates are still one by one,
  # unless you delete all pods together, as an upgrade that changes rules needs (README.md).
  podManagementPolicy: Parallel
  # A node that was restarted gets what it missed before the next one stops.
  minReadySeconds: 15
  template:
    metadata:
      labels: *labels
    spec:
      # A node transfers its leaderships and finishes requests before it stops.
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: {matchLabels: *labels}
      initContainers:
        # Kubernetes makes files of volumes readable by their group. Auberge accepts keys that only their owner can read.
        - name: keys
          image: auberge
          command: [/bin/sh, -ec]
          args:
            - |
              install --mode=0400 /run/secrets/$(POD_NAME)/* /run/node/
              if [ -e /var/lib/auberge/data ]; then chmod --recursive go= /var/lib/auberge/data; fi
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
          securityContext: &restricted
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          resources:
            requests: {cpu: 10m, memory: 16Mi}
            limits: {memory: 64Mi}
          volumeMounts:
            - {name: data, mountPath: /var/lib/auberge}
            - {name: node, mountPath: /run/node}
            - {name: auberge-0, mountPath: /run/secrets/auberge-0, readOnly: true}
            - {name: auberge-1, mountPath: /run/secrets/auberge-1, readOnly: true}
            - {name: auberge-2, mountPath: /run/secrets/auberge-2, readOnly: true}
      containers:
        - name: auberge
          image: auberge
          args: [node, --config, /etc/auberge/cluster.toml, --name, $(POD_NAME)]
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - {name: AUBERGE_PAYMENTS__SECRET_KEY_FILE, value: /run/secrets/auberge/stripe-secret-key}
            - {name: AUBERGE_PAYMENTS__WEBHOOK_SECRET_FILE, value: /run/secrets/auberge/stripe-webhook-secret}
            - {name: AUBERGE_MAIL__PASSWORD_FILE, value: /run/secrets/auberge/mail-password}
          ports:
            - {name: http, containerPort: 8080}
            - {name: link, containerPort: 7400}
            - {name: metrics, containerPort: 9100}
          startupProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 2
            # A node reads its log before it answers.
            failureThreshold: 300
          livenessProbe:
            httpGet: {path: /healthz, port: http}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 2
            timeoutSeconds: 2
          securityContext: *restricted
          # "Sizing" in docs/operations.md.
          resources:
            requests: {cpu: "1", memory: 1Gi}
            limits: {memory: 2Gi}
          volumeMounts:
            - {name: data, mountPath: /var/lib/auberge}
            - {name: node, mountPath: /run/node, readOnly: true}
            - {name: settings, mountPath: /etc/auberge, readOnly: true}
            - {name: secrets, mountPath: /run/secrets/auberge, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: settings, configMap: {name: auberge-settings}}
        - {name: secrets, secret: {secretName: auberge}}
        - {name: node, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
        - {name: tmp, emptyDir: {sizeLimit: 1Gi}}
        # One for each node.
        - {name: auberge-0, secret: {secretName: auberge-0}}
        - {name: auberge-1, secret: {secretName: auberge-1}}
        - {name: auberge-2, secret: {secretName: auberge-2}}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 20Gi}}
---
# Three nodes serve while one is away.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: auberge
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: auberge}
