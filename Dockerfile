# One image for a node, the quote proxy, the simulated quote server and the console; the first argument says which.
# docker build -t rialto .      In a checkout, build the programs first: ./mvnw -DskipTests package
# How to run it: docs/operating/containers.md.
FROM eclipse-temurin:25-jre
LABEL org.opencontainers.image.title="Rialto" org.opencontainers.image.version="0.5.0"

# Libraries first: they change seldom, so that a new build of Rialto is a small layer. Programs share most of them.
COPY distribution/target/programs/lib/ /opt/rialto/programs/lib/
COPY distribution/target/programs/*.jar /opt/rialto/programs/
COPY distribution/docker/ /opt/rialto/bin/
COPY distribution/jvm/ /opt/rialto/jvm/
COPY distribution/scripts/archives.sh /opt/rialto/scripts/
RUN /opt/rialto/bin/make-archives

# A number, so that an orchestrator can see that it is not root. Programs are root's: they are not for writing.
# A new volume takes the owner of its first mount point, which with compose.yaml is below /volumes.
RUN mkdir -p /data /volumes/n1 /volumes/n2 /volumes/n3 && chown 10001:10001 /data /volumes/*
USER 10001:10001
VOLUME /data

# Clients, engines, health; the quote proxy; the simulated quote server; the console.
EXPOSE 7001 7101 7201 7300 4444 7400

# Whether a node lives. Whether it is ready is another question, with another answer: restarting does not help there.
HEALTHCHECK --interval=10s --timeout=5s --start-period=60s --retries=3 CMD ["/opt/rialto/bin/health"]

ENTRYPOINT ["/opt/rialto/bin/rialto"]
CMD ["--help"]
