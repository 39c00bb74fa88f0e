# Parley on Kubernetes. Needs a KubeRay that supports `authOptions`, and your own stores and bucket.
#
#   kubectl create secret generic parley --from-env-file=.env          # any settings; at least the six named below
#   kubectl apply -f deploy/rayservice.yaml                            # then: http://parley-serve-svc:8000
#
# First build the image (Dockerfile) and push it to where the nodes can pull it.
apiVersion: ray.io/v1
kind: RayService
metadata:
  name: parley
spec:
  upgradeStrategy:
    type: None  # two clusters on one journal would compete for the twins' leases
  serveConfigV2: |
    proxy_location: EveryNode
    http_options: {host: 0.0.0.0, port: 8000}
    logging_config: {enable_access_log: false}  # a path may hold a name or a secret
    applications:
      - name: parley
        import_path: serve_app:app
        route_prefix: /
        deployments:
          - {name: api, num_replicas: 2, max_replicas_per_node: 1}
  rayClusterConfig:
    rayVersion: "2.61.0"
    authOptions:
      mode: token
    headGroupSpec:
      rayStartParams:
        object-store-memory: "200000000"
      template: &pod
        spec:
          securityContext: {runAsNonRoot: true, runAsUser: 1000}
          enableServiceLinks: false  # their variables would start with PARLEY_
          containers:
            - name: ray
              image: parley:0.8.0
              ports:
                - {name: gcs-server, containerPort: 6379}
                - {name: dashboard, containerPort: 8265}
                - {name: serve, containerPort: 8000}
              resources:
                requests: {cpu: "2", memory: 6Gi}
                limits: {cpu: "2", memory: 6Gi}
              envFrom:
                - secretRef: {name: parley}
              env:
                - {name: RAY_USAGE_STATS_ENABLED, value: "0"}
                - {name: RAY_SERVE_HTTP_PROXY_CALLBACK_IMPORT_PATH, value: serving.http.gate.build_proxy_middleware}
                - {name: RAY_health_check_period_ms, value: "1000"}  # a node is dead after five failed checks
                - {name: PARLEY_ROOM__ANSWER_S, value: "60"}  # allows for that, and for a twin to restart
                - {name: PARLEY_RAY__ADDRESS, value: auto}
                - {name: PARLEY_RAY__ROOM_HOSTS, value: "2"}
                - {name: PARLEY_SERVE__HOST, value: 0.0.0.0}
                # Required: without them, each pod would start its own temporary stores.
                - name: PARLEY_STORES__POSTGRES_URL
                  valueFrom: {secretKeyRef: {name: parley, key: PARLEY_STORES__POSTGRES_URL}}
                - name: PARLEY_STORES__GRAPH_URL
                  valueFrom: {secretKeyRef: {name: parley, key: PARLEY_STORES__GRAPH_URL}}
                - name: PARLEY_STORES__REDIS_URL
                  valueFrom: {secretKeyRef: {name: parley, key: PARLEY_STORES__REDIS_URL}}
                - name: PARLEY_S3__BUCKET
                  valueFrom: {secretKeyRef: {name: parley, key: PARLEY_S3__BUCKET}}
                - name: PARLEY_AUTH__ISSUER  # a URL, or `local` together with PARLEY_SECRET_KEY
                  valueFrom: {secretKeyRef: {name: parley, key: PARLEY_AUTH__ISSUER}}
                - name: PARLEY_SERVE__HOSTS  # parley-serve-svc,parley.example
                  valueFrom: {secretKeyRef: {name: parley, key: PARLEY_SERVE__HOSTS}}
    workerGroupSpecs:
      - groupName: workers
        replicas: 2
        minReplicas: 2
        maxReplicas: 2
        rayStartParams:
          object-store-memory: "200000000"
        template: *pod
