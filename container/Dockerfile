# Builds Kelp and its image. From the root of a checkout: docker build -f container/Dockerfile -t kelp .
FROM maven:3.9-eclipse-temurin-25 AS build
WORKDIR /src
COPY . .
RUN mvn -B -ntp -pl :kelp-cli -am -Dmaven.test.skip=true package

FROM eclipse-temurin:25-jre
COPY weed /opt/kelp/weed
COPY launcher /opt/kelp/launcher
COPY --from=build /src/tools/cli/target/dist /opt/kelp/dist
ENV KELP_DIST=/opt/kelp/dist
# These caches halve startup time. A command that prints its usage exits with 2.
RUN ln -s /opt/kelp/weed /usr/local/bin/weed \
 && KELP_AOT="make" weed version \
 && { KELP_AOT="make" weed server -h || [ $? = 2 ]; } >/dev/null 2>&1 \
 && mkdir -p /data && chown 1000:1000 /data
COPY container/filer.toml /etc/seaweedfs/filer.toml
COPY --chmod=755 container/entrypoint.sh /entrypoint.sh
VOLUME /data
# Master, volume server, filer, S3 and WebDAV; each gRPC port is the HTTP port + 10000.
EXPOSE 9333 19333 8080 18080 8888 18888 8333 18333 7333
ENTRYPOINT ["/entrypoint.sh"]
CMD ["mini", "-dir=/data"]
