# Builds Kelp's image; see docs/container.md. From the root of a checkout:
#   docker build -f container/Dockerfile -t kelp .

# The stage or image that has a build of Kelp in /dist.
ARG DIST=compiled

# The jars are the same for all platforms, so they are never compiled under emulation.
FROM --platform=$BUILDPLATFORM maven:3.9-eclipse-temurin-25 AS compiled
WORKDIR /src
COPY . .
RUN mvn -B -ntp -pl :kelp-cli -am -Dmaven.test.skip=true package && mv tools/cli/target/dist /dist

# hadolint ignore=DL3006
FROM ${DIST} AS dist

FROM debian:12-slim AS system
COPY container/root-filesystem /usr/local/bin/
RUN root-filesystem /system

FROM eclipse-temurin:25-jdk AS program
COPY tools/cli/src/packaging/runtime /usr/local/bin/
RUN runtime "$JAVA_HOME" /opt/kelp/runtime
WORKDIR /opt/kelp
COPY weed LICENSE NOTICE ./
COPY launcher launcher
# Adapters are machine code for the builder's CPU, so they must stay out of the startup caches.
RUN printf '\n-XX:-AOTAdapterCaching\n' >>launcher/jvm.options
COPY container/trim /usr/local/bin/
COPY --from=dist /dist/lib lib
RUN trim "$JAVA_HOME" lib

FROM scratch
COPY --from=system /system /
COPY --from=program /opt/kelp /opt/kelp
ENV PATH=/usr/local/bin:/usr/bin:/bin HOME=/data LANG=C.UTF-8 KELP_LOCAL_KEY_DIR=/data/.keys
# The kinds of commands that get a startup cache: "server", "tools" or both. Each makes the image much larger.
ARG STARTUP_CACHES=""
RUN for kind in $STARTUP_CACHES; do \
      case $kind in tools) command=version ;; *) command=$kind ;; esac; \
      KELP_AOT="make" weed "$command" -h >/dev/null 2>&1; \
      test -s /opt/kelp/aot/"$kind"-*.aot || { cat "/opt/kelp/aot/$kind.log"; exit 1; }; \
    done; \
    weed version && rm -rf /data/.[a-z]* /tmp/*
COPY container/filer.toml /etc/seaweedfs/filer.toml
COPY container/entrypoint.sh container/healthcheck /

ARG VERSION=unreleased
ARG REVISION=unknown
LABEL org.opencontainers.image.title="Kelp" \
      org.opencontainers.image.description="A distributed object store and file system" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="$VERSION" \
      org.opencontainers.image.revision="$REVISION"
USER 1000:1000
WORKDIR /data
VOLUME ["/data", "/tmp"]
# S3, its Iceberg catalog and the console. The other servers' ports are listed in docs/container.md.
EXPOSE 8333 8181 23646
HEALTHCHECK --interval=10s --timeout=5s --start-period=60s CMD ["/healthcheck"]
ENTRYPOINT ["/entrypoint.sh"]
