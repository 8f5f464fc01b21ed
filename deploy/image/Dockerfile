# One image for nodes, the console and commands. The context is an unpacked archive; `build` beside this file finds it.
# Another base needs Java 25, Bash and glibc.
ARG BASE=eclipse-temurin:25-jre
FROM ${BASE}

# New volumes take over the owner of these folders.
RUN useradd --uid 10001 --user-group --no-create-home --home-dir /var/lib/hypha hypha \
    && install -d -o hypha -g hypha /var/lib/hypha /data \
    && install -d /opt/hypha/functions/mounted

COPY lib /opt/hypha/lib
COPY bin /opt/hypha/bin
COPY licenses /opt/hypha/licenses
COPY deploy/image/pagerank.yaml LICENSE NOTICE /opt/hypha/

# A container makes no cache of classes by itself. It works without one, but starts more slowly.
RUN /opt/hypha/bin/hypha cache || true

# By default glibc keeps freed memory in eight arenas for each processor of the machine.
ENV PATH=/opt/hypha/bin:$PATH LANG=C.UTF-8 MALLOC_ARENA_MAX=2
USER 10001:10001
WORKDIR /var/lib/hypha
# The console, calls, Raft, and metrics with probes.
EXPOSE 7100 7101 7201 9464
ENTRYPOINT ["hypha"]
CMD ["--help"]
