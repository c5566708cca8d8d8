# A master, a volume server, a filer and an S3 gateway in separate containers.
#   docker build -f container/Dockerfile -t kelp . && docker compose -f container/compose.yaml up
# Change the S3 access key set here.
version: "3.9"

services:
  master:
    image: kelp
    command: master -ip=master -ip.bind=0.0.0.0 -metricsPort=9324
    ports: ["9333:9333", "19333:19333"]
    volumes: ["master:/data"]
  volume:
    image: kelp
    command: volume -ip=volume -ip.bind=0.0.0.0 -master=master:9333 -metricsPort=9325
    ports: ["8080:8080", "18080:18080"]
    volumes: ["volume:/data"]
    depends_on: [master]
  filer:
    image: kelp
    command: filer -ip=filer -ip.bind=0.0.0.0 -master=master:9333 -metricsPort=9326
    ports: ["8888:8888", "18888:18888"]
    volumes: ["filer:/data"]
    depends_on: [master, volume]
  s3:
    image: kelp
    command: s3 -ip.bind=0.0.0.0 -filer=filer:8888 -metricsPort=9327
    environment:
      AWS_ACCESS_KEY_ID: ${AWS_ACCESS_KEY_ID:-kelp}
      AWS_SECRET_ACCESS_KEY: ${AWS_SECRET_ACCESS_KEY:-change-me}
    ports: ["8333:8333"]
    depends_on: [filer]

volumes:
  master:
  volume:
  filer:
