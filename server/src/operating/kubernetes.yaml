# Three nodes that each run the key-value store, the event store and the cache. The image comes
# from `trimaran package --image`; push it to your registry and change `image` below.
#
#   kubectl create secret generic trimaran \
#     --from-literal=cache-password="$(openssl rand -hex 16)" \
#     --from-literal=cluster-secret="$(openssl rand -hex 32)" \
#     --from-literal=root-password="$(openssl rand -hex 16)" \
#     --from-literal=admin-password="$(openssl rand -hex 16)"
#   kubectl apply -f kubernetes.yaml
#
# All three systems require a password. The users are root for the key-value store, admin for the
# event store, and default for the cache. No port has TLS here, and the NetworkPolicy at the end
# admits only pods of the same namespace. To enable TLS, see docs/operations/containers.md.
apiVersion: v1
kind: Service
metadata:
  name: trimaran
spec:
  clusterIP: None
  # Nodes become ready only after they have found each other, so their names must resolve earlier.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: trimaran
  ports:
    - { name: peer, port: 2380 }
    - { name: cache-bus, port: 17001 }
    - { name: metrics, port: 9090 }
---
apiVersion: v1
kind: Service
metadata:
  name: trimaran-client
spec:
  selector:
    app.kubernetes.io/name: trimaran
  ports:
    - { name: etcd, port: 2379 }
    - { name: events, port: 2113 }
    - { name: redis, port: 6379 }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: trimaran
spec:
  serviceName: trimaran
  # After scaling up, run `trimaran member add`. Before scaling down, run `trimaran member remove`.
  replicas: 3
  # The default, OrderedReady, would wait forever: the first pod is not ready without a majority.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: trimaran
  template:
    metadata:
      labels:
        app.kubernetes.io/name: trimaran
    spec:
      # Service links would add variables that begin with TRIMARAN_ and are not settings.
      enableServiceLinks: false
      automountServiceAccountToken: false
      # Before it exits, a node transfers leadership, hands over its keys and saves the cache.
      terminationGracePeriodSeconds: 90
      securityContext:
        runAsNonRoot: true
        runAsUser: 1001
        fsGroup: 1001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: trimaran
      containers:
        - name: trimaran
          image: trimaran:0.9.0
          env:
            - name: TRIMARAN_NAME
              valueFrom:
                fieldRef: { fieldPath: metadata.name }
            - name: NAMESPACE
              valueFrom:
                fieldRef: { fieldPath: metadata.namespace }
            - { name: POD_HOST, value: "$(TRIMARAN_NAME).trimaran.$(NAMESPACE).svc" }
            - { name: TRIMARAN_ROLES, value: "kv,events,cache" }
            # A subdirectory, because the root of a volume may contain lost+found.
            - { name: TRIMARAN_DATA_DIR, value: /data/trimaran }
            - { name: TRIMARAN_INSECURE_BIND, value: "true" }
            - name: TRIMARAN_INITIAL_CLUSTER
              value: "trimaran-0=trimaran-0.trimaran:2380,trimaran-1=trimaran-1.trimaran:2380,\
                trimaran-2=trimaran-2.trimaran:2380"
            # Further pods join through the founders. Leave both lists unchanged when you scale.
            - name: TRIMARAN_JOIN
              value: "trimaran-0.trimaran:2380,trimaran-1.trimaran:2380,trimaran-2.trimaran:2380"
            - { name: TRIMARAN_ADVERTISE_PEER, value: "$(TRIMARAN_NAME).trimaran:2380" }
            - { name: TRIMARAN_LISTEN_PEER, value: "0.0.0.0:2380" }
            - { name: TRIMARAN_LISTEN_CLIENT, value: "0.0.0.0:2379" }
            - { name: TRIMARAN_ADVERTISE_CLIENT, value: "$(POD_HOST):2379" }
            - { name: TRIMARAN_LISTEN_METRICS, value: "0.0.0.0:9090" }
            - { name: TRIMARAN_EVENTS_LISTEN, value: "0.0.0.0:2113" }
            - { name: TRIMARAN_EVENTS_ADVERTISE, value: "$(POD_HOST):2113" }
            - { name: TRIMARAN_CACHE_LISTEN, value: "0.0.0.0:6379" }
            - { name: TRIMARAN_CACHE_CLUSTER_LISTEN, value: "0.0.0.0:7001" }
            - { name: TRIMARAN_CACHE_CLUSTER_ADVERTISE, value: "$(POD_HOST):7001" }
            # Use 1 for an unsharded cluster, or 256 for a sharded one. This cannot be changed later.
            - { name: TRIMARAN_CACHE_SHARDS, value: "1" }
            - name: TRIMARAN_AUTH_ROOT_PASSWORD
              valueFrom:
                secretKeyRef: { name: trimaran, key: root-password }
            # Lets `kubectl exec` run commands with --user root.
            - { name: TRIMARAN_KV_PASSWORD, value: "$(TRIMARAN_AUTH_ROOT_PASSWORD)" }
            - { name: TRIMARAN_EVENTS_AUTHENTICATION, value: "on" }
            - name: TRIMARAN_EVENTS_ADMIN_PASSWORD
              valueFrom:
                secretKeyRef: { name: trimaran, key: admin-password }
            - name: TRIMARAN_CACHE_PASSWORD
              valueFrom:
                secretKeyRef: { name: trimaran, key: cache-password }
            - name: TRIMARAN_CACHE_CLUSTER_SECRET
              valueFrom:
                secretKeyRef: { name: trimaran, key: cluster-secret }
          ports:
            - { name: etcd, containerPort: 2379 }
            - { name: peer, containerPort: 2380 }
            - { name: events, containerPort: 2113 }
            - { name: redis, containerPort: 6379 }
            - { name: redis-cluster, containerPort: 7001 }
            - { name: cache-bus, containerPort: 17001 }
            - { name: metrics, containerPort: 9090 }
          # /livez succeeds while the logs are replayed, so this covers only the start of the JVM.
          startupProbe:
            httpGet: { path: /livez, port: metrics }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: { path: /livez, port: metrics }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: metrics }
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests: { cpu: 500m, memory: 1536Mi }
            limits: { memory: 1536Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /data }
            # Native libraries are unpacked here.
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: tmp, emptyDir: {} }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 10Gi }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: trimaran
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: trimaran
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: trimaran
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: trimaran
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: trimaran
      ports: [{ port: peer }, { port: cache-bus }]
    - from:
        - podSelector: {}
      ports: [{ port: etcd }, { port: events }, { port: redis }, { port: redis-cluster }]
    - ports: [{ port: metrics }]
