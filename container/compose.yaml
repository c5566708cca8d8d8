# A master, a volume server, a filer and an S3 gateway in separate containers. Only S3 is published.
#   docker build -f container/Dockerfile -t kelp .
#   export AWS_ACCESS_KEY_ID=… AWS_SECRET_ACCESS_KEY=… KELP_CLUSTER_KEY=$(openssl rand -hex 20)
#   docker compose -f container/compose.yaml up
version: "3.9"

x-cluster-keys: &cluster-keys
  WEED_JWT_SIGNING_KEY: ${KELP_CLUSTER_KEY:?choose a random key for traffic between the servers}
  WEED_JWT_SIGNING_READ_KEY: ${KELP_CLUSTER_KEY}
  WEED_JWT_FILER_SIGNING_KEY: ${KELP_CLUSTER_KEY}
  WEED_JWT_FILER_SIGNING_READ_KEY: ${KELP_CLUSTER_KEY}
  WEED_GUARD_REQUIRE_TOKEN: "true"

x-server: &server
  image: kelp
  read_only: true
  cap_drop: [ALL]
  restart: unless-stopped
  environment: *cluster-keys

services:
  master:
    <<: *server
    command: master -ip=master -ip.bind=0.0.0.0 -metricsPort=9324
    volumes: ["master:/data"]
  volume:
    <<: *server
    command: volume -ip=volume -ip.bind=0.0.0.0 -master=master:9333 -metricsPort=9325
    volumes: ["volume:/data"]
  filer:
    <<: *server
    command: filer -ip=filer -ip.bind=0.0.0.0 -master=master:9333 -metricsPort=9326
    volumes: ["filer:/data"]
  s3:
    <<: *server
    command: s3 -ip.bind=0.0.0.0 -filer=filer:8888 -metricsPort=9327
    environment:
      <<: *cluster-keys
      AWS_ACCESS_KEY_ID: ${AWS_ACCESS_KEY_ID:?choose an S3 access key}
      AWS_SECRET_ACCESS_KEY: ${AWS_SECRET_ACCESS_KEY:?choose its secret}
    ports: ["8333:8333"]

volumes:
  master:
  volume:
  filer:
